package org.gridspace.benchmarks.row;

import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.PeerName;

/**
 * Measures whether a take by two fields is as fast as a take by key, when each field value is very common but their
 * combination is rare.
 */
final class TwoFieldLookupRow implements BenchmarkRow {
    @Override
    public String name() {
        return "composite";
    }

    @Override
    public String title() {
        return "take by a rare combination of two common fields, and by key, among 1 M entries";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        long count = runner.scale().maxEntryCount();
        Map<PeerName, ClientProcess> clients =
                runner.prepare(work("job and state", count), List.of(PeerName.GRIDSPACE), peer -> {
                    ClientProcess client = runner.server(peer).client();
                    client.run(new WorkloadRequest(
                            "fill-jobs",
                            Map.of("count", count, "seconds", runner.scale().fillSeconds())));
                    return client;
                });
        runner.measureInterleaved(List.of(
                new BenchmarkCase(work("key", count), measurements(runner, "job-by-key", clients)),
                new BenchmarkCase(work("job and state", count), measurements(runner, "job-by-state", clients))));
    }

    private static Map<PeerName, RowRunner.Measurement> measurements(
            RowRunner runner, String call, Map<PeerName, ClientProcess> clients) {
        WorkloadRequest request = new WorkloadRequest(
                call,
                Map.of(
                        "count",
                        runner.scale().maxEntryCount(),
                        "millis",
                        runner.scale().turnMillis()));
        return RowRunner.measurements(clients, client -> client.run(request));
    }

    private static String work(String by, long count) {
        return "take by " + by + " among " + CountFormatter.text(count) + " of the job";
    }
}
