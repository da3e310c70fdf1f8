package org.gridspace.benchmarks.client;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.jspecify.annotations.Nullable;

/**
 * Increments a distributed counter for {@code millis} milliseconds, or only reads it if {@code reads} is 1. Uses an explicit lock if {@code locks} is 1. Performs at
 * least one operation, and reports the number of operations and the final value. Confined to one thread.
 */
final class CounterWorkload implements Workload {
    private static final double NANOS_PER_MILLI = TimeUnit.MILLISECONDS.toNanos(1);

    private @Nullable DistributedCounter counter;

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        DistributedCounter current = counter;
        if (current == null) {
            current = DistributedCounter.open(server);
            counter = current;
        }
        boolean reads = request.get("reads") == 1;
        boolean locks = request.get("locks") == 1;
        long length = TimeUnit.MILLISECONDS.toNanos(request.get("millis"));
        long before = current.requests();
        long start = System.nanoTime();
        long last = start;
        long longest = 0;
        long count = 0;
        do {
            if (reads) {
                current.read();
            } else if (locks) {
                current.incrementUnderLock();
            } else {
                current.increment();
            }
            count++;
            long now = System.nanoTime();
            longest = Math.max(longest, now - last);
            last = now;
        } while (last - start < length);
        double requests = current.requests() - before;
        return Map.of(
                MeasuredQuantity.OPERATIONS, count * (double) TimeUnit.SECONDS.toNanos(1) / Math.max(1, last - start),
                MeasuredQuantity.REQUESTS, requests / Math.max(1, count),
                MeasuredQuantity.GAP, longest / NANOS_PER_MILLI,
                MeasuredQuantity.TIMES, (double) count,
                MeasuredQuantity.NUMBER, (double) current.read());
    }
}
