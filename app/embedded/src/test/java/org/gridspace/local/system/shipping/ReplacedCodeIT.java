package org.gridspace.local.system.shipping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.spi.ToolProvider;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.local.EmbeddedGrid;
import org.gridspace.local.system.JavaProgram;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes a program's files while it runs. A parameter selects whether workers read the files or get an upload. */
class ReplacedCodeIT {
    private static final String SOURCE = """
            public class Version implements java.util.concurrent.Callable<Integer> {
                static int base = 0;
                public static class Late implements java.util.concurrent.Callable<Integer> {
                    public Integer call() { return %1$d; }
                }
                public Integer call() { return base + 10 * %1$d + new Late().call(); }

                public static void main(String[] args) throws Exception {
                    java.nio.file.Path link = java.nio.file.Path.of(args[0]);
                    java.nio.file.Files.delete(link);
                    java.nio.file.Files.createSymbolicLink(link, java.nio.file.Path.of(args[1]));
                    try (var grid = org.gridspace.grid.Grid.connect(args[2]); var pool = grid.executor("linked")) {
                        System.exit(pool.submit(new Version()).get());
                    }
                }
            }
            """;

    @TempDir
    private static Path versions;

    private static EmbeddedGrid local;
    private static Grid connected;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() throws IOException {
        local = EmbeddedGrid.start(1);
        for (int version = 1; version <= 2; version++) {
            Path source = Files.writeString(versions.resolve("Version.java"), SOURCE.formatted(version));
            String classes = versions.resolve("classes" + version).toString();
            run("javac", "-proc:none", "-d", classes, source.toString());
            run("jar", "-c", "-0", "-M", "-f", jar(version).toString(), "-C", classes, ".");
        }
        connected = Grid.connect(local.uri());
    }

    private static void run(String tool, String... args) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, args))
                .isZero();
    }

    private static Path jar(int version) {
        return versions.resolve(version + ".jar");
    }

    @AfterAll
    static void stop() {
        connected.close();
        local.close();
    }

    /** Writes in place. All versions have the same size and get the same time. */
    private Path overwrite(int version) throws IOException {
        Path jar = Files.write(folder.resolve("app.jar"), Files.readAllBytes(jar(version)));
        return Files.setLastModifiedTime(jar, FileTime.fromMillis(1_000_000_000_000L));
    }

    private void replace(Path jar) throws IOException {
        Files.move(Files.copy(jar(2), folder.resolve("new.jar")), jar, StandardCopyOption.REPLACE_EXISTING);
    }

    private static URLClassLoader loaderOf(Path place) throws IOException {
        return new URLClassLoader(new URL[] {place.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
    }

    private static Callable<?> taskOf(ClassLoader loader) throws ReflectiveOperationException {
        return (Callable<?>) loader.loadClass("Version").getConstructor().newInstance();
    }

    private static Object resultOf(Callable<?> task, boolean isLocal) throws Exception {
        try (GridExecutor pool = (isLocal ? local : connected).executor("version")) {
            return pool.submit(task).get();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void submit_jarReplacedAndThenDeleted_runsTheOpenJar(boolean isLocal) throws Exception {
        Path jar = overwrite(1);
        try (URLClassLoader loader = loaderOf(jar)) {
            Callable<?> task = taskOf(loader);
            replace(jar);
            assertThat(resultOf(task, isLocal)).isEqualTo(11);

            Files.delete(jar);
            assertThat(resultOf(task, isLocal)).isEqualTo(task.call());
        }
    }

    @Test
    void submit_jarReplacedDuringAJob_newProcessesRunTheSameVersion() throws Exception {
        Path jar = overwrite(1);
        try (URLClassLoader loader = loaderOf(jar);
                GridExecutor pool = local.executor("version")) {
            assertThat(pool.submit(taskOf(loader)).get()).isEqualTo(11);
            replace(jar);
            var other = (Callable<?>)
                    loader.loadClass("Version$Late").getConstructor().newInstance();

            assertThat(pool.submit(other).get())
                    .as("a task with other classes gets a new process")
                    .isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void submit_jarOverwrittenBetweenRunsWithTheSameSizeAndTime_runsTheNewVersion(boolean isLocal) throws Exception {
        for (int version = 1; version <= 2; version++) {
            try (URLClassLoader loader = loaderOf(overwrite(version))) {
                assertThat(resultOf(taskOf(loader), isLocal)).isEqualTo(11 * version);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void submit_openJarOverwritten_isRefused(boolean isLocal) throws Exception {
        try (URLClassLoader loader = loaderOf(overwrite(1))) {
            Callable<?> task = taskOf(loader);
            overwrite(2);

            assertThatThrownBy(() -> resultOf(task, isLocal))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("app.jar was overwritten", "Restart");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void submit_loadedClassCompiledAgain_warns(boolean isLocal) throws Exception {
        for (String name : List.of("Version.class", "Version$Late.class")) {
            Files.copy(versions.resolve("classes1").resolve(name), folder.resolve(name));
        }
        try (URLClassLoader loader = loaderOf(folder);
                GridExecutor strict = (isLocal ? local : connected)
                        .executor(
                                "version", JobOptions.builder().failOnWarnings().build())) {
            Callable<?> task = taskOf(loader);
            assertThat(resultOf(task, isLocal)).isEqualTo(11);
            Files.write(
                    folder.resolve("Version.class"), Files.readAllBytes(versions.resolve("classes2/Version.class")));

            assertThatThrownBy(() -> strict.submit(task)).hasMessageContaining("Version.class has changed");
        }
    }

    @Test
    void submit_linkOnTheClassPathRedirected_runsTheVersionThatTheProgramStartedWith() throws Exception {
        Path link = Files.createSymbolicLink(folder.resolve("current.jar"), jar(1));
        ProcessBuilder program = JavaProgram.of(
                JavaProgram.OWN_JDK,
                link + File.pathSeparator + System.getProperty("java.class.path"),
                "Version",
                link.toString(),
                jar(2).toString(),
                local.uri());

        JavaProgram.Result result = JavaProgram.run(program, folder);

        assertThat(result.exitCode()).as("%s", result.lines()).isEqualTo(11);
    }
}
