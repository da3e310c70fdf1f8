package org.gridspace.examples.ways;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gridspace.grid.Grid;
import org.gridspace.local.EmbeddedGrid;
import org.gridspace.testkit.ShortLivedJvm;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.loader.LaunchedURLClassLoader;
import org.springframework.boot.loader.net.protocol.Handlers;

/**
 * Starts the README's program in all common ways, both with an embedded grid and on an existing grid. It must print the
 * output that the README shows and nothing else, such as messages from libraries. The program uses
 * {@code map}, so the test adds a call of {@code submit}.
 */
class WaysToStartIT {
    private static final Path BIN = Path.of(System.getProperty("java.home"), "bin");

    /** A class of each jar of JUnit. */
    private static final List<String> JUNIT_CLASSES = List.of(
            "org.junit.jupiter.api.Test",
            "org.junit.jupiter.engine.JupiterTestEngine",
            "org.junit.platform.commons.JUnitException",
            "org.junit.platform.engine.TestEngine",
            "org.junit.platform.launcher.Launcher",
            "org.opentest4j.TestAbortedException",
            "org.apiguardian.api.API");

    @TempDir
    static Path folder;

    private static ReadmeProgram program;
    private static Grid grid;
    private static String address;

    @BeforeAll
    static void start() throws IOException {
        program = ReadmeProgram.read(folder).alsoSubmitting();
        EmbeddedGrid started = EmbeddedGrid.start(1);
        grid = started;
        address = started.uri();
    }

    @AfterAll
    static void end() {
        grid.close();
    }

    private static String java(String... arguments) throws IOException, InterruptedException {
        return output("", ShortLivedJvm.command(arguments).toArray(String[]::new));
    }

    /** Runs a process, checks that it prints nothing on standard error, and returns its standard output. */
    private static String output(String input, String... command) throws IOException, InterruptedException {
        Path errors = Files.createTempFile(folder, "errors", "");
        Process process =
                new ProcessBuilder(command).redirectError(errors.toFile()).start();
        try (var in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = process.waitFor();
        assertThat(errors).as("standard error, after %s", printed).content().isEmpty();
        assertThat(code).isZero();
        return printed.strip();
    }

    private static String classPath(Path classes) {
        List<Path> places = new ArrayList<>(List.of(classes));
        places.addAll(program.jars());
        return ReadmeProgram.classPath(places);
    }

    private static Path springBoot(Path classes) throws Exception {
        return springBoot(classes, Handlers.class);
    }

    /** @param loaderClass a class that only the wanted version of Spring Boot's loader has */
    private static Path springBoot(Path classes, Class<?> loaderClass) throws Exception {
        Path loader = Path.of(
                loaderClass.getProtectionDomain().getCodeSource().getLocation().toURI());
        return Packed.springBoot(Files.createTempFile(folder, "my boot", ".jar"), classes, program.jars(), loader);
    }

    @Test
    void classPath_ownGrid() throws Exception {
        assertThat(java("-cp", classPath(program.compiled()), "Squares")).isEqualTo(ReadmeProgram.SQUARES);
    }

    @Test
    void sourceFile_gridElsewhere() throws Exception {
        Path source = Files.writeString(
                folder.resolve("Squares.java"), program.connecting().source());
        String path = ReadmeProgram.classPath(program.jars());
        assertThat(java("-cp", path, source.toString(), address)).isEqualTo(ReadmeProgram.SQUARES);
    }

    @Test
    void modulePath_gridElsewhere() throws Exception {
        Path module = program.connecting().module();
        assertThat(java("-p", classPath(module), "-m", "app/app.Squares", address))
                .isEqualTo(ReadmeProgram.SQUARES);
    }

    /** The module neither requires {@code jdk.unsupported} nor opens its package. */
    @Test
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the program prints its results
    void modulePath_recordsAndSharedValues_travelOnBothKindsOfGrid() throws Exception {
        Path module = program.withSource("""
                        import org.gridspace.grid.*;

                        public class Squares {
                            record Side(int length) implements java.io.Serializable {}

                            record Square(Side side, int area) {}

                            public static void main(String[] args) throws Exception {
                                run(Grid.connect(args[0]));
                                run(Grid.inProcess());
                            }

                            static void run(Grid grid) throws Exception {
                                try (grid; GridExecutor pool = grid.executor("module")) {
                                    var side = new Side(3);
                                    var squares = grid.<String, Square>map("module");
                                    squares.put("first", new Square(side, 9));
                                    System.out.println(pool.submit(() -> new Square(side, squares.get("first").area())).get());
                                    grid.remove(squares);
                                }
                            }
                        }
                        """).module();
        assertThat(java("--add-modules", "ALL-MODULE-PATH", "-p", classPath(module), "-m", "app/app.Squares", address)
                        .lines())
                .containsExactly("Square[side=Side[length=3], area=9]", "Square[side=Side[length=3], area=9]");
    }

    /** Surefire leaves JUnit on the class path, unless the tests have a module declaration of their own. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the program prints its results
    void modulePath_junitExtensions_workWhereverJUnitIs(boolean isJUnitAModule) throws Exception {
        List<Path> junit = new ArrayList<>();
        for (String name : JUNIT_CLASSES) {
            junit.add(Path.of(Class.forName(name)
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI()));
        }
        Path module = program.withJars(junit)
                .withSource("""
                        import org.gridspace.junit.*;
                        import org.junit.platform.engine.discovery.DiscoverySelectors;
                        import org.junit.platform.launcher.core.*;
                        import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

                        public class Squares {
                            static class WithGrid {
                                @GridTest
                                void task(org.gridspace.grid.Grid grid) throws Exception {
                                    System.out.println(grid.executor("module").submit(() -> 7 * 7).get());
                                }
                            }

                            @org.junit.jupiter.api.extension.ExtendWith(GridLambdas.class)
                            static class Woven {
                                @org.junit.jupiter.api.Test
                                void lambda() {
                                    Runnable plain = () -> {};
                                    System.out.println(plain instanceof java.io.Serializable);
                                }
                            }

                            public static void main(String[] args) {
                                var results = new SummaryGeneratingListener();
                                var tests = DiscoverySelectors.selectClass("app.Squares$" + args[0]);
                                LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(tests).build(), results);
                                results.getSummary().getFailures().forEach(failure -> failure.getException().printStackTrace());
                            }
                        }
                        """)
                .module("open module app { requires gridspace.client; requires static org.junit.jupiter.api;"
                        + " requires static org.junit.platform.launcher; }");
        String jars = ReadmeProgram.classPath(junit);
        List<String> options = new ArrayList<>(List.of("--add-modules=ALL-MODULE-PATH,ALL-DEFAULT"));
        options.addAll(
                isJUnitAModule
                        ? List.of("-p", classPath(module) + File.pathSeparator + jars)
                        : List.of("-p", classPath(module), "-cp", jars, "--add-reads=app=ALL-UNNAMED"));
        options.addAll(
                List.of("-XX:+IgnoreUnrecognizedVMOptions", "-XX:+EnableDynamicAgentLoading", "-m", "app/app.Squares"));

        for (var test : Map.of("WithGrid", "49", "Woven", "true").entrySet()) {
            assertThat(java(Stream.concat(options.stream(), Stream.of(test.getKey()))
                            .toArray(String[]::new)))
                    .isEqualTo(test.getValue());
        }
    }

    @Test
    void flatJar_ownGrid() throws Exception {
        Path jar = Packed.flat(folder.resolve("flat.jar"), program.compiled(), program.jars());
        assertThat(java("-jar", jar.toString())).isEqualTo(ReadmeProgram.SQUARES);
    }

    @Test
    void springBootJar_ownGrid() throws Exception {
        Path jar = springBoot(program.compiled());
        assertThat(java("-jar", jar.toString())).isEqualTo(ReadmeProgram.SQUARES);
    }

    /** The agent's jar is the client library, so it takes precedence over the copy inside the program's jar. */
    @Test
    void springBootJar_withTheAgent_ownGrid() throws Exception {
        Path jar = springBoot(program.compiled());
        Path agent = program.jars().stream()
                .filter(each -> each.getFileName().toString().startsWith("gridspace-client"))
                .findFirst()
                .orElseThrow();
        assertThat(java("-javaagent:" + agent, "-jar", jar.toString())).isEqualTo(ReadmeProgram.SQUARES);
    }

    @Test
    void springBootJar_gridElsewhere() throws Exception {
        Path jar = springBoot(program.connecting().compiled());
        assertThat(java("-jar", jar.toString(), address)).isEqualTo(ReadmeProgram.SQUARES);
    }

    /** The classic loader is the one that Spring Boot used before version 3.2. */
    @Test
    void classicSpringBootJar_ownGrid() throws Exception {
        Path jar = springBoot(program.compiled(), LaunchedURLClassLoader.class);
        assertThat(java("-jar", jar.toString())).isEqualTo(ReadmeProgram.SQUARES);
    }

    @Test
    void classicSpringBootJar_gridElsewhere() throws Exception {
        Path jar = springBoot(program.connecting().compiled(), LaunchedURLClassLoader.class);
        assertThat(java("-jar", jar.toString(), address)).isEqualTo(ReadmeProgram.SQUARES);
    }

    @Test
    void loaderWithItsOwnProtocol_gridElsewhere() throws Exception {
        Path here = Path.of(OwnProtocol.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        String path = classPath(program.connecting().compiled());
        assertThat(java("-cp", here.toString(), OwnProtocol.class.getName(), path, "Squares", address))
                .isEqualTo(ReadmeProgram.SQUARES);
    }

    @Test
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the JShell session prints its result
    void jshell_variablesAndLambdasOfTheSession_travel() throws Exception {
        String lines = String.join(
                "\n",
                "import org.gridspace.grid.*;",
                "int factor = 7;",
                "int times(int n) { return n * factor; }",
                "Grid grid = Grid.connect(\"" + address + "\");",
                "GridExecutor pool = grid.executor(\"shell\");",
                "System.out.println(pool.submit(() -> times(6)).get());",
                "record Box(int content) {}",
                "var boxes = grid.<String, Box>map(\"shell\");",
                "boxes.put(\"first\", new Box(5));",
                "System.out.println(pool.submit(() -> new Box(times(boxes.get(\"first\").content()))).get());",
                "grid.remove(boxes); pool.close(); grid.close();",
                "grid = Grid.inProcess(); pool = grid.executor(\"shell\");",
                "System.out.println(pool.submit(() -> new Box(times(2))).get());",
                "pool.close(); grid.close();",
                "/exit",
                "");
        Files.createDirectories(folder.resolve(".java/.userPrefs")); // or jshell logs that it creates this directory
        String[] shell = Stream.of(
                        BIN.resolve("jshell").toString(),
                        "-J-Djava.util.prefs.userRoot=" + folder,
                        "-J-XX:TieredStopAtLevel=1",
                        "-R-XX:TieredStopAtLevel=1",
                        "-s",
                        "--class-path",
                        ReadmeProgram.classPath(program.jars()),
                        "-")
                .toArray(String[]::new);
        assertThat(output(lines, shell).lines()).containsExactly("42", "Box[content=35]", "Box[content=14]");
    }
}
