package org.gridspace.cli.system.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gridspace.cli.system.Launched;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** Runs one minute of {@code gridspace verify soak}, in which a job must survive every kind of fault. */
class VerifySoakIT {
    @TempDir
    Path folder;

    @BeforeEach
    void requireRoot() {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can make networks");
    }

    private Launched soak() {
        String logs = Path.of("target", "soak-logs").toAbsolutePath().toString();
        return Launched.gridspaceIn(
                folder, List.of(), "verify", "soak", "--seed", "7", "--duration", "1m", "--folder", logs);
    }

    /** Returns the mounts of a run, which include its network namespaces. */
    private static List<String> mounts(Launched run) throws IOException {
        return Files.readAllLines(Path.of("/proc/self/mounts")).stream()
                .filter(mount -> mount.contains("/gridspace-" + run.process().pid() + "-"))
                .toList();
    }

    @Test
    void job_whileItsNodesSufferEveryKindOfFault_hasTheRightAnswer(TestReporter reporter) throws Exception {
        try (Launched run = soak()) {
            int code = run.awaitExit(Launched.LONGEST);
            reporter.publishEntry("output", run.out().toString());

            assertThat(run.out()).as("%s", run.err()).contains("No violations found.");
            assertThat(code).isZero();
            assertThat(mounts(run)).isEmpty();
        }
    }

    @Test
    void soak_endedByASignal_leavesNothingBehind() throws Exception {
        try (Launched run = soak()) {
            await().atMost(Launched.LONGEST)
                    .until(() -> run.descendants().stream()
                            .anyMatch(process ->
                                    process.info().command().orElse("").endsWith("/java")));
            List<ProcessHandle> started = run.descendants();
            assertThat(mounts(run)).anyMatch(mount -> mount.contains(" tmpfs "));

            run.signal("TERM");

            await().atMost(Launched.LONGEST)
                    .until(() -> started.stream().noneMatch(ProcessHandle::isAlive)
                            && mounts(run).isEmpty());
        }
    }
}
