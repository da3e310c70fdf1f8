package org.gridspace.benchmarks.client;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import net.jini.core.lease.Lease;
import net.jini.space.JavaSpace05;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;

/**
 * Measures the latency from the start of a write in one process to the return of a blocked take in another. The two
 * processes pass an entry back and forth as often as the setting {@code throws} specifies.
 */
final class HandOffWorkload implements Workload {
    private static final long TAKE_TIMEOUT_MILLIS = TimeUnit.SECONDS.toMillis(30);

    private final String me;
    private final String other;
    private final boolean writesFirst;

    /**
     * Creates one of the two sides.
     *
     * @param writesFirst whether this side writes first
     */
    HandOffWorkload(boolean writesFirst) {
        this.writesFirst = writesFirst;
        me = writesFirst ? "first" : "second";
        other = writesFirst ? "second" : "first";
    }

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        JavaSpace05 space = server.space();
        byte[] payload = PayloadEntry.payload(1);
        var template = new HandOffEntry(me, null, null);
        var latencies = new LatencyHistogram();
        long times = request.get("throws");
        for (long i = 0; i < times; i++) {
            if (writesFirst) {
                writeToOther(space, payload);
            }
            var ball = (HandOffEntry) space.take(template, null, TAKE_TIMEOUT_MILLIS);
            if (ball == null || ball.thrownNanos == null) {
                throw new IllegalStateException("timed out waiting for an entry from the other process");
            }
            latencies.recordSince(ball.thrownNanos);
            if (!writesFirst) {
                writeToOther(space, payload);
            }
        }
        return Map.of(MeasuredQuantity.P50, latencies.p50(), MeasuredQuantity.P99, latencies.p99());
    }

    private void writeToOther(JavaSpace05 space, byte[] payload) throws Exception {
        space.write(new HandOffEntry(other, System.nanoTime(), payload), null, Lease.FOREVER);
    }
}
