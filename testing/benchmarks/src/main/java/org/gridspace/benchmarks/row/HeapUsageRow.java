package org.gridspace.benchmarks.row;

import java.util.Map;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.peer.RunningServer;

/**
 * Measures the server's heap usage per entry, by comparing the heap after a garbage collection before and after the
 * space is filled.
 */
final class HeapUsageRow implements BenchmarkRow {
    @Override
    public String name() {
        return "heap";
    }

    @Override
    public String title() {
        return "server heap usage per entry with 1 M entries, after garbage collection";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        long count = runner.scale().maxEntryCount();
        String work = work(count);
        Map<PeerName, Double> bytes = runner.prepare(work, BenchmarkRows.SPACES, peer -> {
            RunningServer server = runner.server(peer);
            var client = server.client();
            // Exclude the one-time allocations that the first entries cause.
            client.run(WorkloadRequest.of("write-take").with("threads", 1).with("millis", 100));
            long before = server.heapUsed();
            client.run(new WorkloadRequest(
                    "fill", Map.of("count", count, "seconds", runner.scale().fillSeconds())));
            double each = (server.heapUsed() - before) / (double) count;
            server.close();
            return each;
        });
        runner.measureOnce(work, RowRunner.measurements(bytes, each -> Map.of(MeasuredQuantity.HEAP, each)));
    }

    private static String work(long count) {
        return "heap with " + CountFormatter.text(count) + " entries";
    }
}
