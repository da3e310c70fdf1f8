package org.gridspace.benchmarks.client;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import net.jini.core.lease.Lease;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.client.SpaceClient;

/**
 * Takes tasks and writes their results like {@link WorkerWorkload}, but with several takes in flight and without
 * waiting for the writes. Each concurrent take is repeated until it returns a stop task, which tells the worker to
 * finish.
 */
final class AsyncWorkerWorkload implements Workload {
    /** The number of takes that a worker has in flight. */
    static final int SLOTS = 32;

    private static final long TAKE_TIMEOUT_MILLIS = TimeUnit.MINUTES.toMillis(2);

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        SpaceClient client = server.client();
        var template = new BenchmarkTaskEntry();
        var unwritten = new PendingWrites();
        ConcurrentTakes.open(
                        SLOTS, () -> client.take(template, TAKE_TIMEOUT_MILLIS).future(), chore -> {
                            if (chore.number == null || chore.number < 0) {
                                return false;
                            }
                            var result = new BenchmarkResultEntry(chore.number, Arrays.hashCode(chore.payload));
                            unwritten.add(client.write(result, Lease.FOREVER));
                            return true;
                        })
                .await();
        unwritten.join();
        return Map.of();
    }

    /**
     * Tracks calls that must complete but whose results are not needed. Used first by the connection's reader thread
     * and then by the main thread.
     */
    private static final class PendingWrites {
        private CompletableFuture<?> all = CompletableFuture.completedFuture(null);

        synchronized void add(CompletableFuture<?> call) {
            all = all.isDone() && !all.isCompletedExceptionally() ? call : CompletableFuture.allOf(all, call);
        }

        synchronized void join() {
            all.join();
        }
    }
}
