package org.gridspace.worker.system.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.gridspace.worker.TestGrid.PATIENCE;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.ElementFailed;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.GridCallable;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.task.sync.GridCountDownLatch;
import org.gridspace.task.sync.GridCyclicBarrier;
import org.gridspace.task.sync.GridQueue;
import org.gridspace.task.sync.GridReadWriteLock;
import org.gridspace.worker.TestGrid;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests what happens to a task whose worker is lost after the task has used shared state. */
@Timeout(150)
class RerunIT {
    private static TestGrid testGrid;
    private static Grid grid;

    private final GridAtomicLong total = new GridAtomicLong();

    @BeforeAll
    static void start() throws Exception {
        testGrid = TestGrid.start();
        testGrid.startWorkers(1);
        grid = testGrid.connect();
    }

    @AfterAll
    static void stop() throws Exception {
        grid.close();
        testGrid.close();
    }

    /** Submits a task, and replaces the worker when the first attempt has reached its point. */
    private static <T> Future<T> submitAndLose(GridExecutor pool, GridCallable<T> task) throws Exception {
        Future<T> future = pool.submit(task);
        awaitReached(pool);
        testGrid.kill(testGrid.workers().get(0));
        testGrid.startWorkers(1);
        return future;
    }

    private static void awaitReached(GridExecutor pool) throws Exception {
        var reached = new LostAttempts.Reached();
        reached.job = pool.jobId();
        assertThat(grid.space().read(reached, null, PATIENCE.toMillis())).isNotNull();
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private static void assertRefusedRerun(Future<?> future) {
        assertThatThrownBy(() -> get(future))
                .cause()
                .isInstanceOf(TaskFailed.class)
                .hasMessageContainingAll("has changed shared state", "idempotent()");
    }

    @Test
    void task_lostAfterAChange_failsDespiteRetries_andEndsTheMastersWait() throws Exception {
        var done = new GridCountDownLatch(1);
        try (GridExecutor pool =
                grid.executor("adds", JobOptions.builder().retries(2).build())) {
            get(pool.submit(() -> 0));
            GridAtomicLong captured = total;
            GridCallable<Long> adds = LostAttempts.adds(captured);
            Future<Long> lost = submitAndLose(pool, () -> {
                long sum = adds.call();
                done.countDown();
                return sum;
            });

            assertThatThrownBy(done::await).hasMessageContainingAll("might never end", "task 1");
            assertRefusedRerun(lost);
        }
        assertThat(total.get()).isOne();
    }

    @Test
    void close_afterAnIgnoredTaskWasLostAfterAChange_throws() throws Exception {
        GridExecutor pool = grid.executor("ignored");
        var unused = submitAndLose(pool, LostAttempts.adds(total));

        assertThatThrownBy(pool::close)
                .isInstanceOf(TaskFailed.class)
                .hasMessageContainingAll("task 0", "effects are missing");
    }

    @Test
    void task_thatCatchesTheRefusalOfASharedValue_stillFails() throws Exception {
        try (GridExecutor pool = grid.executor("catches")) {
            assertRefusedRerun(submitAndLose(pool, LostAttempts.addsToSharedValueAndCatches()));
        }
    }

    @Test
    void task_ofAnIdempotentJob_runsAgain() throws Exception {
        try (GridExecutor pool =
                grid.executor("idempotent", JobOptions.builder().idempotent().build())) {
            assertThat(get(submitAndLose(pool, LostAttempts.adds(total)))).isEqualTo(2);
        }
    }

    @Test
    void task_thatHasOnlyLockedReadAndWaited_runsAgain() throws Exception {
        total.set(7);
        try (GridExecutor pool = grid.executor("reads")) {
            var task = LostAttempts.locksReadsAndWaits(new GridReadWriteLock(), total, new GridQueue<>());

            assertThat(get(submitAndLose(pool, task))).isEqualTo(7);
        }
    }

    @Test
    void task_lostAfterACheckpoint_continues() throws Exception {
        try (GridExecutor pool = grid.executor("checkpoints")) {
            assertThat(get(submitAndLose(pool, LostAttempts.addsWithCheckpoints(total))))
                    .isEqualTo(6);
        }
    }

    @Test
    void task_lostAfterAChangeByItsSubtask_fails() throws Exception {
        try (GridExecutor pool = grid.executor("subtask")) {
            assertRefusedRerun(submitAndLose(pool, LostAttempts.addsInASubtask(total)));
        }
        assertThat(total.get()).isOne();
    }

    @Test
    void partner_ofALostTask_stopsWaitingAtTheBarrier() throws Exception {
        var barrier = new GridCyclicBarrier(2);
        try (GridExecutor pool = grid.executor("barrier")) {
            Process first = testGrid.workers().get(0);
            Future<Integer> lost = pool.submit(LostAttempts.meets(barrier, true));
            barrier.await();
            awaitReached(pool); // the task occupies the first worker's only slot
            testGrid.startWorkers(1);
            Future<Integer> partner = pool.submit(() -> barrier.await());
            await().atMost(PATIENCE).until(() -> barrier.getNumberWaiting() == 1);

            testGrid.kill(first);

            assertThatThrownBy(() -> get(partner)).cause().hasMessageContainingAll("might never end", "task 0");
            assertRefusedRerun(lost);
        }
    }

    @Test
    void batch_thatEndsItsSandboxAfterChanges_repeatsNoElement() {
        try (GridExecutor pool = grid.executor("batch")) {
            var mapping = pool.map(IntStream.range(0, 8).boxed(), LostAttempts.addsAndExitsAt(total, 5))
                    .batch(8);

            assertThatThrownBy(mapping::toList).isInstanceOf(ElementFailed.class);
        }
        assertThat(total.get()).isEqualTo(6);
    }
}
