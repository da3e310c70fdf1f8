package org.gridspace.benchmarks.client;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import net.jini.core.lease.Lease;
import net.jini.space.JavaSpace05;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;

/**
 * Runs the worker of a plain JavaSpaces master/worker program. It takes tasks and writes their results until it takes a
 * stop task, which tells it to finish.
 */
final class WorkerWorkload implements Workload {
    private static final long TAKE_TIMEOUT_MILLIS = TimeUnit.MINUTES.toMillis(2);

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        JavaSpace05 space = server.space();
        var template = new BenchmarkTaskEntry();
        while (true) {
            var chore = (BenchmarkTaskEntry) space.take(template, null, TAKE_TIMEOUT_MILLIS);
            if (chore == null || chore.number == null || chore.waitNanos == null) {
                throw new IllegalStateException("timed out waiting for a task");
            }
            if (chore.number < 0) {
                return Map.of();
            }
            if (chore.waitNanos > 0) {
                waitFor(chore.waitNanos);
            }
            space.write(new BenchmarkResultEntry(chore.number, Arrays.hashCode(chore.payload)), null, Lease.FOREVER);
        }
    }

    /** Simulates work that takes time but uses no CPU. */
    private static void waitFor(long nanos) {
        long end = System.nanoTime() + nanos;
        for (long left = nanos; left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
