package org.gridspace.benchmarks.client;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import net.jini.core.lease.Lease;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.client.SpaceClient;

/** Writes tasks and takes their results like {@link MasterWorkload}, but with many writes and takes in flight at a time. */
final class AsyncMasterWorkload implements Workload {
    private static final int WINDOW = 1_000;
    private static final int SLOTS = 128;
    private static final long TAKE_TIMEOUT_MILLIS = TimeUnit.MINUTES.toMillis(1);

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        SpaceClient client = server.client();
        int tasks = request.getInt("tasks");
        var window = new PipelinedWorkload.InFlightWindow(WINDOW);
        try {
            long start = System.nanoTime();
            ConcurrentTakes<BenchmarkResultEntry> results = take(client, tasks);
            for (int i = 0; i < tasks; i++) {
                window.enter(client.write(new BenchmarkTaskEntry(i, 0, PayloadEntry.payload(i)), Lease.FOREVER));
            }
            results.await();
            long nanos = System.nanoTime() - start;
            return Map.of(MeasuredQuantity.TASKS, tasks * (double) TimeUnit.SECONDS.toNanos(1) / nanos);
        } finally {
            for (int i = 0; i < request.getInt("workers") * AsyncWorkerWorkload.SLOTS; i++) {
                window.enter(client.write(new BenchmarkTaskEntry(-1, 0, new byte[0]), Lease.FOREVER));
            }
            window.drain();
        }
    }

    private static ConcurrentTakes<BenchmarkResultEntry> take(SpaceClient client, int tasks) {
        int slots = Math.min(SLOTS, tasks);
        var template = new BenchmarkResultEntry();
        var done = new BitSet(tasks);
        var takes = new AtomicInteger(slots);
        return ConcurrentTakes.open(
                slots, () -> client.take(template, TAKE_TIMEOUT_MILLIS).future(), result -> {
                    synchronized (done) {
                        if (result.number == null || result.sum == null || done.get(result.number)) {
                            throw new IllegalStateException("received a duplicate or incomplete result");
                        }
                        if (result.sum != Arrays.hashCode(PayloadEntry.payload(result.number))) {
                            throw new IllegalStateException("received a result with a wrong checksum");
                        }
                        done.set(result.number);
                    }
                    return takes.getAndIncrement() < tasks;
                });
    }
}
