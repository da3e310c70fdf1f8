package org.gridspace.cli.system.failures;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gridspace.cli.system.Launched;
import org.gridspace.testkit.PreviousRelease;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens a cache and a saved failure of the previous release. That release creates them anew, because they depend on the paths
 * and the Java version of their machine.
 */
@Timeout(1_800) // may have to build the previous release first
class StoredFilesIT {
    private static final String PROGRAM = """
            import org.gridspace.grid.*;

            public class Parse {
                public static void main(String[] args) throws Exception {
                    String text = args[0];
                    try (Grid grid = Grid.local(1); GridExecutor pool = grid.executor("parse")) {
                        pool.submit(() -> Integer.parseInt(text)).get();
                    }
                }
            }
            """;

    @TempDir
    private Path folder;

    private Launched run(Path dist, int exitCode, String... args) throws InterruptedException {
        List<String> options = List.of(
                "-Dgridspace.sandbox.image=" + dist.resolve("runtime-image"),
                "-Dgridspace.directory=" + folder.resolve("state"));
        try (Launched command = Launched.gridspaceOn(dist.resolve("lib") + "/*", options, args)) {
            assertThat(command.awaitExit(Launched.LONGEST))
                    .as("%s", command.err())
                    .isEqualTo(exitCode);
            return command;
        }
    }

    @Test
    void cacheOfEach_onceTheNewJarsAreAccepted_runsNoCommandAgain() throws Exception {
        String[] each = {"each", "--cache", "-k", "echo {} $$", ":::", "a", "b"}; // prints a process ID
        List<String> computed = run(PreviousRelease.dist(), 0, each).out();

        run(Launched.DIST, 0, "cache", "accept", "each-echo");

        assertThat(run(Launched.DIST, 0, each).out()).hasSize(2).isEqualTo(computed);
    }

    @Test
    void savedFailure_withItsOwnJarsOrTheNewOnes_isReplayed() throws Exception {
        String source = Files.writeString(folder.resolve("Parse.java"), PROGRAM).toString();
        String id = run(PreviousRelease.dist(), 1, "run", source, "seven").err().stream()
                .filter(line -> line.contains("gridspace replay "))
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .findFirst()
                .orElseThrow();
        String failure = "java.lang.NumberFormatException: For input string: \"seven\"";

        assertThat(run(Launched.DIST, 1, "replay", id).err()).contains(failure);
        assertThat(run(Launched.DIST, 1, "replay", id, "--code", source).err()).contains(failure);
    }
}
