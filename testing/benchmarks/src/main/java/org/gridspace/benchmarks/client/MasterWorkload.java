package org.gridspace.benchmarks.client;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import net.jini.core.lease.Lease;
import net.jini.space.JavaSpace05;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.jspecify.annotations.Nullable;

/**
 * Runs the master of a plain JavaSpaces master/worker program. One thread writes {@code tasks} tasks, each of which
 * sleeps for {@code waitMicros}, while another thread takes the results. Finally it writes a stop task for each worker;
 * {@code workers} is their number. Measures the time until the last result arrives, and checks that each result arrives
 * exactly once.
 */
final class MasterWorkload implements Workload {
    private static final long TAKE_TIMEOUT_MILLIS = TimeUnit.MINUTES.toMillis(1);

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        JavaSpace05 space = server.space();
        int tasks = request.getInt("tasks");
        long waitNanos = TimeUnit.MICROSECONDS.toNanos(request.get("waitMicros"));
        ExecutorService writer = Executors.newSingleThreadExecutor(MasterWorkload::daemon);
        try {
            long start = System.nanoTime();
            Future<@Nullable Void> written = writer.submit(() -> write(space, tasks, waitNanos));
            take(space, tasks);
            long nanos = System.nanoTime() - start;
            written.get();
            return Map.of(MeasuredQuantity.TASKS, tasks * (double) TimeUnit.SECONDS.toNanos(1) / nanos);
        } finally {
            writer.shutdownNow();
            for (int i = 0; i < request.getInt("workers"); i++) {
                space.write(new BenchmarkTaskEntry(-1, 0, new byte[0]), null, Lease.FOREVER);
            }
        }
    }

    private static @Nullable Void write(JavaSpace05 space, int tasks, long waitNanos) throws Exception {
        for (int i = 0; i < tasks; i++) {
            space.write(new BenchmarkTaskEntry(i, waitNanos, PayloadEntry.payload(i)), null, Lease.FOREVER);
        }
        return null;
    }

    private static void take(JavaSpace05 space, int tasks) throws Exception {
        var done = new BitSet(tasks);
        var template = new BenchmarkResultEntry();
        for (int i = 0; i < tasks; i++) {
            var result = (BenchmarkResultEntry) space.take(template, null, TAKE_TIMEOUT_MILLIS);
            if (result == null || result.number == null || result.sum == null) {
                throw new IllegalStateException("received only " + i + " of " + tasks + " results");
            }
            if (done.get(result.number) || result.sum != Arrays.hashCode(PayloadEntry.payload(result.number))) {
                throw new IllegalStateException("received a duplicate or wrong result");
            }
            done.set(result.number);
        }
    }

    private static Thread daemon(Runnable task) {
        var thread = new Thread(task, "gridspace-bench-writer");
        thread.setDaemon(true);
        return thread;
    }
}
