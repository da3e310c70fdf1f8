package org.gridspace.cli.system.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.release.NewestJdkIT;
import org.gridspace.disk.Os;
import org.gridspace.sandbox.runtime.image.SandboxImage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code gridspace new} and builds the generated project with Maven. This build has already downloaded all of the
 * project's dependencies.
 */
public class NewProjectIT {
    private static final Duration PATIENCE = Launched.LONGEST;

    @TempDir
    Path folder;

    @Test
    void new_folderWithBlanks_isAProjectThatBuildsPassesItsTestsAndRuns() throws Exception {
        String repository = "-Dmaven.repo.local=" + repositoryWithoutOurs(folder);
        try (Launched made = Launched.gridspaceIn(folder, List.of(repository), "new", "my first program")) {
            assertThat(made.awaitExit(PATIENCE)).as("%s", made.err()).isZero();
            assertThat(made.out()).contains("  cd 'my first program'", "  java -jar target/my-first-program.jar");
        }

        Path project = folder.resolve("my first program");
        addSharedCounter(project);
        addLaunchingProgram(project);
        Path image = SandboxImage.find(folder, false).home();
        assertThat(run(project, "mvn", "-B", "-ntp", repository, "-Dgridspace.sandbox.image=" + image, "package"))
                .contains("Tests run: 13, Failures: 0, Errors: 0, Skipped: 0");
        checkFaultRuns(project, repository);

        String jar = "target/my-first-program.jar";
        assertThat(run(project, java(), "-cp", jar, "myfirstprogram.MasterWorker"))
                .isEqualToIgnoringNewLines("Primes below 2,000,000: 148933");
        assertThat(run(project, "env", "XDG_CACHE_HOME=" + folder, java(), "-cp", jar, "myfirstprogram.Launching"))
                .isEqualToIgnoringNewLines("[1, 4, 9]");
        checkRunScript(project);
        String newest = Os.java(NewestJdkIT.newestJdk()).toString();
        assertThat(run(project, newest, "-Dsun.misc.unsafe.memory.access=deny", "-jar", jar))
                .isEqualTo(run(project, newest, "-jar", jar))
                .isNotBlank()
                .doesNotContain("WARNING");
        try (Stream<Path> libraries = Files.list(project.resolve("target/lib"))) {
            assertThat(libraries.map(each -> each.getFileName().toString()))
                    .anyMatch(name -> name.startsWith("gridspace-river-"))
                    .noneMatch(name -> name.matches("(asm|kryo|jsk|reggie|mahalo|outrigger)-.*")) // bundled in our jars
                    .noneMatch(name -> name.startsWith("junit"));
        }
    }

    /** Java 17 archives no class from a path with a space, so the archive is checked in another folder. */
    private void checkRunScript(Path project) throws IOException, InterruptedException {
        run(folder, "cp", "-R", project.toString(), "plain");
        Path plain = folder.resolve("plain");
        for (Path copy : List.of(project, plain)) {
            String output = run(copy, "sh", "run.sh");
            assertThat(output).contains("148933");
            assertThat(run(copy, "env", "_JAVA_OPTIONS=-Xlog:class+load:file=classes.log", "sh", "run.sh"))
                    .endsWith(output);
        }
        assertThat(plain.resolve("classes.log"))
                .content()
                .contains("org.gridspace.grid.Grid source: shared objects file");
    }

    /** A handler that charges twice fails, the printed command repeats the failure, and an idempotent handler passes. */
    private void checkFaultRuns(Path project, String repository) throws IOException, InterruptedException {
        try (var source = NewProjectIT.class.getResourceAsStream("ChargeTest.java")) {
            Files.copy(source, project.resolve("src/test/java/myfirstprogram/ChargeTest.java"));
        }
        String all = run(1, project, "mvn", "-B", "-ntp", repository, "test", "-Dtest=ChargeTest");
        assertThat(all).contains("Tests run: 100, Failures: 1, Errors: 0, Skipped: 49", "was lost after its handler");
        Matcher command = Pattern.compile("mvn test -Dtest='(.*#chargesEachTime)' (-D\\S+)")
                .matcher(all);
        assertThat(command.find()).as(all).isTrue();
        Matcher failure =
                Pattern.compile("With the fault seed .* but was: <\\d+>").matcher(all);
        assertThat(failure.find()).as(all).isTrue();

        assertThat(run(
                        1,
                        project,
                        "mvn",
                        "-B",
                        "-ntp",
                        repository,
                        "test",
                        "-Dtest=" + command.group(1),
                        command.group(2)))
                .contains("Tests run: 1, Failures: 1", failure.group());
    }

    private static void addLaunchingProgram(Path project) throws IOException {
        try (var source = NewProjectIT.class.getResourceAsStream("Launching.java")) {
            Files.copy(source, project.resolve("src/main/java/myfirstprogram/Launching.java"));
        }
    }

    /** Adds a shared object class to the project, and a test that uses and extends it. */
    private static void addSharedCounter(Path project) throws IOException {
        Files.writeString(project.resolve("src/main/java/myfirstprogram/Counter.java"), """
                package myfirstprogram;
                public class Counter extends org.gridspace.task.SharedObject {
                    private int count;
                    synchronized int up() { return ++count; }
                }
                """);
        Files.writeString(project.resolve("src/test/java/myfirstprogram/CounterTest.java"), """
                package myfirstprogram;
                class CounterTest {
                    @org.junit.jupiter.api.Test
                    void up_twice_isTwo() {
                        Counter counter = new Counter() { @Override synchronized int up() { return super.up(); } };
                        counter.up();
                        org.junit.jupiter.api.Assertions.assertEquals(2, counter.up());
                    }
                }
                """);
    }

    /** Creates a local Maven repository in the folder that contains everything except Gridspace. */
    public static Path repositoryWithoutOurs(Path folder) throws IOException, URISyntaxException {
        Path all = Path.of(
                Test.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        while (!all.endsWith("org")) {
            all = all.getParent();
        }
        Path repository =
                Files.createDirectories(folder.resolve("repository/org")).getParent();
        link(all.getParent(), repository, "org");
        link(all, repository.resolve("org"), "gridspace");
        return repository;
    }

    private static void link(Path from, Path to, String except) throws IOException {
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry : entries.filter(each -> !each.endsWith(except)).toList()) {
                Files.createSymbolicLink(to.resolve(entry.getFileName()), entry);
            }
        }
    }

    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    private String run(Path project, String... command) throws IOException, InterruptedException {
        return run(0, project, command);
    }

    private String run(int exitCode, Path project, String... command) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        var builder = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.start();
        try {
            assertThat(process.waitFor(PATIENCE.toMillis(), TimeUnit.MILLISECONDS))
                    .isTrue();
            String said = Files.readString(output);
            assertThat(process.exitValue()).as(said).isEqualTo(exitCode);
            return said;
        } finally {
            process.destroyForcibly();
        }
    }
}
