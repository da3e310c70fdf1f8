package org.gridspace.local.cache;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.function.LongSupplier;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridFunction;
import org.gridspace.task.JobBound;
import org.gridspace.task.JobSpace;
import org.gridspace.task.TaskCheckpoint;
import org.gridspace.testkit.SmallClassPath;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a checkpoint lasts as long as its task, and which tasks of a later run continue from it. */
@ExtendWith(SmallClassPath.class)
class LastingCheckpointsIT {
    private static final Duration LONG = Duration.ofMinutes(3);
    private static final String RESUMED = "continues from a checkpoint in the cache";
    private static Grid grid;

    @TempDir
    private Path folder;

    private CacheRuns runs;

    /** An entry for which a task waits. */
    public static class Signal extends JobBound {
        private static final long serialVersionUID = 1L;
    }

    /** A state that a task reads only if it has the authentication code of a trusted worker, because it is a lambda. */
    private interface State extends LongSupplier, Serializable {}

    /** The code that runs in the sandboxes. */
    static final class Tasks {
        private Tasks() {}

        /** Returns the number in its checkpoint, or else saves one and waits forever. A negative number makes it throw. */
        static long resume(long number) throws InterruptedException {
            Optional<State> saved = JobSpace.current().restore();
            if (saved.isEmpty()) {
                JobSpace.current().checkpoint((State) () -> number);
                new CountDownLatch(1).await();
            } else if (number < 0) {
                throw new IllegalStateException("negative");
            }
            return saved.orElseThrow().getAsLong();
        }

        static GridCallable<Long> resuming(long number) {
            return () -> resume(number);
        }

        static GridFunction<Long, Long> resumingEach() {
            return Tasks::resume;
        }

        static GridCallable<String> restoringAfterASignal() {
            return () -> {
                JobSpace.current().checkpoint("kept");
                JobSpace.current().take(new Signal(), Duration.ofMinutes(3));
                return JobSpace.current().<String>restore().orElse("lost");
            };
        }
    }

    @BeforeAll
    static void start() {
        grid = Grid.local(2);
    }

    @AfterAll
    static void stop() {
        grid.close();
    }

    @BeforeEach
    void createCache() throws IOException {
        runs = new CacheRuns(folder);
    }

    private List<Path> stored() throws IOException {
        return runs.files().stream()
                .filter(file -> file.getFileName().toString().matches("checkpoint-[^.]+"))
                .toList();
    }

    private void interrupt(List<GridCallable<Long>> tasks) throws Exception {
        runs.run(grid, pool -> {
            tasks.forEach(pool::submit);
            await().atMost(LONG).until(() -> stored().size() == tasks.size());
            return pool.shutdownNow();
        });
    }

    /** Submits tasks in a new run, and returns for each whether it has got a checkpoint. */
    private List<Boolean> areResumed(List<GridCallable<Long>> tasks) throws Exception {
        return runs.run(grid, pool -> {
                    List<Boolean> found = tasks.stream()
                            .map(task -> pool.submit(task).history().contains(RESUMED))
                            .toList();
                    pool.shutdownNow();
                    return found;
                })
                .value();
    }

    @Test
    void checkpoint_outlastsFiveLeases_andEndsWithItsTask() throws Exception {
        Duration lease = Duration.ofSeconds(2);
        try (GridExecutor pool =
                grid.executor("waits", JobOptions.builder().lease(lease).build())) {
            GridFuture<String> task = pool.submit(Tasks.restoringAfterASignal());
            TaskCheckpoint checkpoint = TaskCheckpoint.template(pool.jobId(), 0);
            assertThat(grid.space().read(checkpoint, null, LONG.toMillis())).isNotNull();
            var timer = new Signal(); // of no job
            grid.space().write(timer, null, 6 * lease.toMillis());
            await().atMost(LONG).until(() -> grid.space().read(timer, null, 0) == null);

            var signal = new Signal();
            signal.job = pool.jobId();
            grid.space().write(signal, null, LONG.toMillis());

            assertThat(task.get(3, MINUTES)).isEqualTo("kept");
            await().atMost(LONG).until(() -> grid.space().read(checkpoint, null, 0) == null);
        }
    }

    @Test
    void nextRun_continuesATaskUnderAnotherNumber_andDeletesItsCheckpoint() throws Exception {
        interrupt(List.of(Tasks.resuming(7), Tasks.resuming(8)));

        CacheRuns.Program<List<Long>> reversed = pool -> List.of(
                pool.submit(Tasks.resuming(8)).get(3, MINUTES),
                pool.submit(Tasks.resuming(7)).get(3, MINUTES));

        assertThat(runs.run(grid, reversed).value()).containsExactly(8L, 7L);
        assertThat(stored()).isEmpty();
    }

    @Test
    void nextRun_continuesAnElement() throws Exception {
        CacheRuns.Program<List<Long>> mapping =
                pool -> pool.map(List.of(7L), Tasks.resumingEach()).toList();
        runs.run(grid, pool -> {
            var interrupted = new FutureTask<>(() -> mapping.run(pool));
            Thread.ofPlatform().start(interrupted);
            await().atMost(LONG).until(() -> stored().size() == 1);
            return interrupted.cancel(true);
        });
        assertThat(runs.run(grid, mapping).value()).containsExactly(7L);
    }

    @Test
    void checkpoint_goesToOneEqualTaskOnly() throws Exception {
        interrupt(List.of(Tasks.resuming(7)));

        assertThat(areResumed(List.of(Tasks.resuming(8), Tasks.resuming(7), Tasks.resuming(7))))
                .containsExactly(false, true, false);
    }

    @Test
    void checkpoint_damaged_isIgnored() throws Exception {
        interrupt(List.of(Tasks.resuming(7)));
        Path file = stored().getFirst();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);

        assertThat(areResumed(List.of(Tasks.resuming(7)))).containsExactly(false);
    }

    @Test
    void checkpoint_ofATaskThatFails_isDeleted() throws Exception {
        interrupt(List.of(Tasks.resuming(-1)));

        runs.run(
                grid,
                pool -> assertThatThrownBy(pool.submit(Tasks.resuming(-1))::get).hasMessageContaining("negative"));

        assertThat(stored()).isEmpty();
    }
}
