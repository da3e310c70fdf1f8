package org.gridspace.local.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.gridspace.disk.Os;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.Workers;
import org.gridspace.local.EmbeddedGrid;
import org.gridspace.task.sync.GridCountDownLatch;
import org.gridspace.testkit.SmallClassPath;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests launched workers whose command is a shell on this machine. */
class LaunchIT {
    private static final Logger LOG = Logger.getLogger(Launch.class.getName());

    @TempDir
    private static Path cache;

    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void shortenClassPath() {
        SmallClassPath.apply();
    }

    @BeforeEach
    void collectWarnings() {
        LOG.setFilter(record -> !warnings.add(record.getMessage()));
    }

    @AfterEach
    void stopCollecting() {
        LOG.setFilter(null);
    }

    private static Workers shell(String... variables) {
        String words = "env XDG_CACHE_HOME=" + cache + " JAVA_HOME=" + System.getProperty("java.home") + " "
                + String.join(" ", variables) + " sh";
        return Workers.command(words.split(" +")).slots(1);
    }

    @Test
    void failedStarts_failTheTasksWithOneWarningAndTheRemedy() {
        try (Grid grid = Grid.launch(shell().java("/no/java"));
                GridExecutor pool = grid.executor("none")) {
            assertThatThrownBy(() -> pool.submit(() -> 1).get())
                    .hasCauseInstanceOf(GridUnavailable.class)
                    .hasMessageContaining("/no/java was not found");
        }
        assertThat(warnings).singleElement().asString().contains("Java 25", "setup");
    }

    @Test
    void oldJava_failedSetupAndMissingCommand_areEachNamed(@TempDir Path folder) throws IOException {
        Path old = Os.setMode(
                Files.writeString(folder.resolve("it's old"), "#!/bin/sh\necho 'openjdk version \"11.0.2\"' >&2"),
                "rwx------");
        try (EmbeddedGrid grid = EmbeddedGrid.launch(List.of(
                shell().java(old.toString()), shell().setup("no-module load"), Workers.command("no-such-ssh")))) {
            assertThatThrownBy(grid.ready()::join).hasCauseInstanceOf(GridUnavailable.class);
        }
        assertThat(warnings).hasSize(3);
        assertThat(String.join("\n", warnings)).contains("too old", "11.0.2", "no-module", "cannot run no-such-ssh");
    }

    @Test
    void profile_providesTheTemporaryFolder_andItsOldJavaIsPassedOver(@TempDir Path home) throws Exception {
        Path scratch = Files.createDirectory(home.resolve("my scratch"));
        Path old = Files.createDirectory(home.resolve("bin")).resolve("java");
        Os.setMode(Files.writeString(old, "#!/bin/sh\necho 'openjdk version \"11.0.2\"' >&2"), "rwx------");
        Files.writeString(home.resolve(".profile"), "export JAVA_HOME=~ TMPDIR='" + scratch + "'");

        try (Grid grid = Grid.launch(shell("HOME=" + home).setup("true").unconfined());
                GridExecutor pool = grid.executor("scratch")) {
            assertThat(pool.submit(() -> System.getProperty("java.io.tmpdir")).get())
                    .isEqualTo(scratch.toString());
        }
    }

    @Test
    void group_growsWithWorkThatFitsAndReturnsToZero() throws Exception {
        try (EmbeddedGrid grid = EmbeddedGrid.launch(List.of(shell().scale(0, 2).idleTimeout(Duration.ofSeconds(1))))) {
            try (GridExecutor unfit =
                    grid.executor("unfit", JobOptions.builder().needs("gpu").build())) {
                Future<?> waiting = unfit.submit(() -> 1);
                await().until(() -> warnings.stream().anyMatch(text -> text.contains("[gpu]")));
                assertThat(grid.workers()).isEmpty();
                waiting.cancel(true);
            }
            try (GridExecutor pool = grid.executor("grow")) {
                List<Integer> results = pool
                        .map(IntStream.range(0, 100_000).boxed(), number -> {
                            LockSupport.parkNanos(20_000_000); // the work
                            return number;
                        })
                        .stream()
                        .takeWhile(number -> grid.workers().size() < 2)
                        .toList();
                assertThat(results).hasSizeLessThan(100_000).isSorted();
                pool.shutdownNow();
            }
            await().until(() -> grid.workers().isEmpty());
        }
    }

    @Test
    void killedWorker_isReplacedAndItsTaskRunsAgain() throws Exception {
        List<ProcessHandle> last;
        try (EmbeddedGrid grid = EmbeddedGrid.launch(List.of(shell().setup("export GREETING='hello $USER'")
                        .memory("3g")
                        .unconfined()));
                GridExecutor pool =
                        grid.executor("again", JobOptions.builder().idempotent().build())) {
            GridCountDownLatch starts = grid.countDownLatch("starts", 2);
            Future<String> result = pool.submit(() -> {
                starts.countDown();
                starts.await();
                return System.getenv("GREETING") + " " + (Runtime.getRuntime().maxMemory() > 1L << 30);
            });
            await().until(() -> starts.getCount() == 1);

            grid.workers().forEach(ProcessHandle::destroyForcibly);

            assertThat(result.get()).isEqualTo("hello $USER true");
            last = grid.workers();
        }
        assertThat(last).isNotEmpty().noneMatch(ProcessHandle::isAlive);
        assertThat(warnings).anyMatch(text -> text.contains("lost a worker"));
    }

    @Test
    void signalThatReachesTheSandboxBeforeTheWorker_failsNoTask(@TempDir Path folder) throws Exception {
        String pidFile = folder.resolve("pid").toString();
        try (EmbeddedGrid grid = EmbeddedGrid.launch(List.of(shell().unconfined()));
                GridExecutor pool = grid.executor(
                        "signal", JobOptions.builder().idempotent().build())) {
            GridCountDownLatch starts = grid.countDownLatch("starts", 2);
            Future<Integer> result = pool.submit(() -> {
                Files.writeString(Path.of(pidFile), "" + ProcessHandle.current().pid());
                starts.countDown();
                starts.await();
                return 1;
            });
            await().until(() -> starts.getCount() == 1);
            ProcessHandle sandbox = ProcessHandle.of(Long.parseLong(Files.readString(Path.of(pidFile))))
                    .orElseThrow();

            sandbox.destroy();
            await().until(() -> !sandbox.isAlive());
            grid.workers().forEach(ProcessHandle::destroy);

            assertThat(result.get()).isEqualTo(1);
        }
    }
}
