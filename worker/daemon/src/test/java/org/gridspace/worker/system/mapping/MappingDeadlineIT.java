package org.gridspace.worker.system.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.client.SpaceClient;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.TaskAttempt;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.worker.TestGrid;
import org.gridspace.worker.WorkerNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that the deadline of a batch does not count the time for which the batch waits for another worker. */
@Timeout(180)
class MappingDeadlineIT {
    private static final Duration DEADLINE = Duration.ofSeconds(15);

    private static WorkerNode startWorker(TestGrid servers) throws Exception {
        WorkerNode worker = WorkerNode.start(TestGrid.config(servers.network()).withSlots(1));
        assertThat(worker.awaitRegistered(TestGrid.PATIENCE)).isTrue();
        return worker;
    }

    private static void awaitFirstAttempt(SpaceClient client, GridExecutor pool) {
        client.read(TaskAttempt.template(pool.jobId(), 0), Long.MAX_VALUE)
                .future()
                .join();
    }

    /** Holds the functions, because the sandbox need not initialize the test class. */
    private static final class Tasks {
        /** Occupies a slot until it is cancelled. A task that used shared objects would let another task run. */
        static Future<?> occupy(GridExecutor pool) {
            return pool.submit(() -> {
                TimeUnit.SECONDS.sleep(Long.MAX_VALUE);
                return null;
            });
        }

        static List<Long> hangOnce(GridExecutor pool, GridAtomicLong attempts) {
            return pool.map(List.of(0), n -> {
                        long attempt = attempts.incrementAndGet();
                        TimeUnit.SECONDS.sleep(attempt == 1 ? Long.MAX_VALUE : 0);
                        return attempt;
                    })
                    .toList();
        }
    }

    @Test
    @SuppressWarnings("try") // the busy worker only has to run
    void toList_workerStopsAndTheOtherIsBusyBeyondTheDeadline_stillSucceeds() throws Exception {
        try (TestGrid servers = TestGrid.start();
                WorkerNode busy = startWorker(servers);
                Grid grid = servers.connect();
                SpaceClient client = servers.client();
                GridExecutor other = grid.executor("other");
                GridExecutor pool = grid.executor(
                        "mapping",
                        JobOptions.builder().deadline(DEADLINE).idempotent().build())) {
            GridAtomicLong attempts = grid.atomicLong("attempts");
            CompletableFuture<List<Long>> results;
            Future<?> occupying = Tasks.occupy(other);
            try {
                awaitFirstAttempt(client, other);
                try (WorkerNode stopping = startWorker(servers)) {
                    results = CompletableFuture.supplyAsync(() -> Tasks.hangOnce(pool, attempts));
                    await().atMost(TestGrid.PATIENCE).until(() -> attempts.get() == 1);
                    awaitFirstAttempt(client, pool);
                }

                assertThatThrownBy(() -> results.get(DEADLINE.plusSeconds(5).toSeconds(), TimeUnit.SECONDS))
                        .isInstanceOf(TimeoutException.class);
            } finally {
                occupying.cancel(true);
            }

            assertThat(results.join()).containsExactly(2L);
        }
    }
}
