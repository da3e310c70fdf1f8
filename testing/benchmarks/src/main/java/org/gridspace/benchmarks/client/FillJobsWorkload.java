package org.gridspace.benchmarks.client;

import java.util.Map;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;

/**
 * Fills a space with {@link JobPart} entries for the two-field lookup benchmark. Writes {@code count} finished parts of
 * one job and a tenth as many open parts of other jobs. Also writes {@link #RARE} open parts of the first job, spread
 * among the other entries.
 */
final class FillJobsWorkload implements Workload {
    static final String JOB = "J";
    static final String OPEN = "open";
    static final int RARE = 8;
    private static final int OTHERS = 11;

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        long count = request.get("count");
        SpaceFiller.fill(
                server, request.with("count", count + count / (OTHERS - 1)), number -> part(number, count / RARE));
        return Map.of();
    }

    private static JobPart part(long number, long distance) {
        byte[] payload = PayloadEntry.payload(number);
        if (number % distance == distance / 2) {
            return new JobPart(JOB, OPEN, number, payload);
        }
        return number % OTHERS == OTHERS - 1
                ? new JobPart("other-" + number % 100, OPEN, number, payload)
                : new JobPart(JOB, "done", number, payload);
    }
}
