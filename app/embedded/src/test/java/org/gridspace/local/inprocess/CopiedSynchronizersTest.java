package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.junit.GridTest;
import org.gridspace.task.GridCallable;

/** Tests tasks that capture the JDK's synchronizers, of which they get copies. */
class CopiedSynchronizersTest {
    private static void assertRejected(Grid grid, GridCallable<?> task, String replacement) {
        try (GridExecutor pool = grid.executor("copies")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> pool.submit(task).cancel(true))
                    .withMessageContaining(replacement);
        }
    }

    @GridTest
    void submit_taskThatWaitsOnAQueue_namesTheGridsQueue(Grid grid) {
        BlockingQueue<Integer> queue = new ArrayBlockingQueue<>(16);

        assertRejected(grid, () -> queue.take(), "GridQueue");
    }

    @GridTest
    void submit_taskThatWaitsForAPermit_namesTheGridsSemaphore(Grid grid) {
        var permits = new Semaphore(0);

        assertRejected(
                grid,
                () -> {
                    permits.acquire();
                    return 0;
                },
                "GridSemaphore");
    }

    @GridTest
    void submit_taskThatPollsAFlag_namesTheGridsAtomicValues(Grid grid) {
        var halt = new AtomicBoolean();

        assertRejected(
                grid,
                () -> {
                    long rounds = 0;
                    while (!halt.get()) {
                        rounds++;
                    }
                    return rounds;
                },
                "GridAtomicReference");
    }

    @GridTest
    void task_thatOnlyReadsItsCopies_runs(Grid grid) throws Exception {
        BlockingQueue<Integer> queue = new ArrayBlockingQueue<>(16, false, List.of(1, 2, 3));
        var factor = new AtomicInteger(2);
        try (GridExecutor pool = grid.executor("reads")) {
            int sum = pool.submit(() -> {
                        int scaled = 0;
                        for (int each : queue) {
                            scaled += each * factor.get();
                        }
                        return scaled;
                    })
                    .get();

            assertThat(sum).isEqualTo(12);
        }
    }

    @GridTest
    void task_ofAJobThatAllowsLocalChanges_takesFromItsCopy(Grid grid) throws Exception {
        BlockingQueue<Integer> queue = new ArrayBlockingQueue<>(16, false, List.of(1, 2, 3));
        try (GridExecutor pool =
                grid.executor("local", JobOptions.builder().allowLocalChanges().build())) {
            assertThat(pool.submit(() -> queue.take()).get()).isOne();
        }
    }
}
