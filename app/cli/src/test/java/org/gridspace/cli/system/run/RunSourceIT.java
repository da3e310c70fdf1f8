package org.gridspace.cli.system.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Unpacked;
import org.gridspace.cli.system.release.NewestJdkIT;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@code gridspace run} with source files when no grid is running. */
class RunSourceIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Pattern CODE = Pattern.compile("```java\n([^`]*public class (\\w+) [^`]*)```");

    @TempDir
    Path folder;

    /** Returns JVM options for two cases: with the JDK's compiler and without it. */
    static Stream<List<String>> javas() {
        return Stream.of(
                List.of(),
                List.of("--limit-modules", "java.se,jdk.unsupported,jdk.zipfs,jdk.management,jdk.net,jdk.httpserver"));
    }

    @ParameterizedTest
    @MethodSource("javas")
    void run_programOfTheReadme_printsSquares(List<String> java) throws Exception {
        saveProgramsOfTheReadme();
        try (Launched run = Launched.gridspaceIn(folder, java, "run", "Squares.java")) {
            assertThat(run.awaitExit(PATIENCE)).as("%s", run.err()).isZero();
            assertThat(run.out())
                    .containsExactlyElementsOf(LongStream.rangeClosed(1, 10)
                            .mapToObj(n -> "" + n * n)
                            .toList());
        }
    }

    @Test
    void run_firstProgramOfTheReadme_printsTheSum() throws Exception {
        saveProgramsOfTheReadme();
        try (Launched run = Launched.gridspaceIn(folder, List.of(), "run", "MasterWorker.java")) {
            assertThat(run.awaitExit(PATIENCE)).as("%s", run.err()).isZero();
            assertThat(run.out()).containsExactly("Sum of squares: 385");
            assertThat(run.err()).isEmpty();
        }
    }

    @Test
    void run_sharedObjectOfTheReadme_printsTheMostSteps() throws Exception {
        saveProgramsOfTheReadme();
        try (Launched run = Launched.gridspaceIn(folder, List.of(), "run", "Longest.java")) {
            assertThat(run.awaitExit(PATIENCE)).as("%s", run.err()).isZero();
            assertThat(run.out()).containsExactly("Most steps: 118");
            assertThat(run.err()).isEmpty();
        }
    }

    private void saveProgramsOfTheReadme() throws IOException {
        Matcher code = CODE.matcher(Files.readString(SourceCheckout.file("README.md")));
        while (code.find()) {
            Files.writeString(folder.resolve(code.group(2) + ".java"), code.group(1));
        }
    }

    @Test
    void run_accessOptions_countOnlyBeforeTheProgram() throws Exception {
        Files.writeString(folder.resolve("Save.java"), """
                import java.nio.file.*;
                class Save {
                    public static void main(String[] args) throws Exception {
                        try (var grid = org.gridspace.grid.Grid.local(1); var pool = grid.executor("save")) {
                            String text = String.join(" ", args);
                            pool.submit(() -> Files.writeString(Path.of("out/args.txt"), text)).get();
                        }
                    }
                }
                """);

        try (Launched run = Launched.gridspaceIn(
                folder, List.of(), "run", "--write", "out", "Save.java", "--write", "x", "--read=y", "--unconfined")) {
            assertThat(run.awaitExit(PATIENCE)).as("%s", run.err()).isZero();
            assertThat(run.err()).isEmpty();
        }
        assertThat(folder.resolve("out/args.txt")).hasContent("--write x --read=y --unconfined");
        assertThat(folder.resolve("x")).doesNotExist();
    }

    @Test
    void run_compactSourceFile_runsWithoutAWarning() throws Exception {
        Path jdk = NewestJdkIT.newestJdk();
        Files.writeString(folder.resolve("Compact.java"), """
                int base = 40;

                void main() throws Exception {
                    try (var grid = org.gridspace.grid.Grid.local(1); var pool = grid.executor("compact")) {
                        IO.println(pool.submit(() -> base + List.of(2).getFirst()).get());
                    }
                }
                """);
        // The launcher of the checkout would go on to create a class archive for this Java.
        Path launcher =
                Unpacked.into(Files.createDirectory(folder.resolve("release"))).launcher();
        try (Launched run = Launched.byLauncher(launcher, jdk, folder, "run", "Compact.java")) {
            assertThat(run.awaitExit(PATIENCE)).as("%s", run.err()).isZero();
            assertThat(run.out()).containsExactly("42");
            assertThat(run.err()).noneMatch(line -> line.contains("//JAVA") || line.contains("Unsafe"));
        }
    }

    @Test
    void run_sourceThatNeedsAnOptionOfTheJvm_isCompiledWithIt() throws Exception {
        Files.writeString(folder.resolve("Lanes.java"), """
                class Lanes {
                    public static void main(String[] args) {
                        System.exit(jdk.incubator.vector.IntVector.SPECIES_128.length());
                    }
                }
                """);
        try (Launched run =
                Launched.gridspaceIn(folder, List.of("--add-modules=jdk.incubator.vector"), "run", "Lanes.java")) {
            assertThat(run.awaitExit(PATIENCE)).as("%s", run.err()).isEqualTo(4);
        }
    }

    @Test
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // a standalone program
    void run_programThatAsksForAGridWhereNoneIs_hasOneOfItsOwn() throws Exception {
        Files.writeString(folder.resolve("Asking.java"), """
                class Asking {
                    static int base = 40;
                    public static void main(String[] args) throws Exception {
                        try (var grid = org.gridspace.grid.Grid.connect(System.getProperty("gridspace.uri"))) {
                            java.util.concurrent.ExecutorService pool = grid.executor("ask");
                            System.out.println(pool.submit(() -> base + args.length + args[1]).get());
                            System.exit(7);
                        }
                    }
                }
                """);
        try (Launched run = Launched.gridspaceIn(
                folder,
                List.of(),
                "run",
                "Asking.java",
                "a",
                "@b", // must not be expanded as an argument file
                "--connect-timeout",
                "1s",
                "--groups",
                "none-" + UUID.randomUUID())) {
            assertThat(run.awaitExit(PATIENCE)).as("%s", run.err()).isEqualTo(7);
            assertThat(run.out()).containsExactly("42@b");
            assertThat(run.err())
                    .singleElement()
                    .asString()
                    .endsWith("Starting a temporary grid on this machine with 2 workers");
        }
    }
}
