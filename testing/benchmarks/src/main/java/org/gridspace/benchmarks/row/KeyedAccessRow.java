package org.gridspace.benchmarks.row;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.PeerName;

/** Measures reads and takes by key in spaces of increasing size. Each size uses a separate space. */
final class KeyedAccessRow implements BenchmarkRow {
    @Override
    public String name() {
        return "keyed";
    }

    @Override
    public String title() {
        return "read and take by key among 1 k, 10 k, 100 k and 1 M entries";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        Map<Long, Map<PeerName, ClientProcess>> clients = new LinkedHashMap<>();
        for (long entryCount : runner.scale().entryCounts()) {
            clients.put(entryCount, filled(runner, entryCount));
        }
        // Measure all sizes in each round, so that their ratio compares values from the same period.
        List<BenchmarkCase> works = new ArrayList<>();
        clients.forEach((entryCount, byPeer) -> {
            works.add(new BenchmarkCase(work("read", entryCount), measurements(runner, "read", entryCount, byPeer)));
            works.add(new BenchmarkCase(work("take", entryCount), measurements(runner, "take", entryCount, byPeer)));
        });
        runner.measureInterleaved(works);
    }

    private static Map<PeerName, ClientProcess> filled(RowRunner runner, long entryCount) throws InterruptedException {
        return runner.prepare(work("take", entryCount), BenchmarkRows.SPACES, peer -> {
            ClientProcess client = runner.server(peer).client();
            WarmUp.run(client, runner.scale());
            client.run(new WorkloadRequest(
                    "fill",
                    Map.of("count", entryCount, "seconds", runner.scale().fillSeconds())));
            return client;
        });
    }

    private static Map<PeerName, RowRunner.Measurement> measurements(
            RowRunner runner, String call, long entryCount, Map<PeerName, ClientProcess> clients) {
        WorkloadRequest request = new WorkloadRequest(
                call, Map.of("count", entryCount, "millis", runner.scale().turnMillis()));
        return RowRunner.measurements(clients, client -> client.run(request));
    }

    private static String work(String call, long entryCount) {
        return "keyed " + call + " among " + CountFormatter.text(entryCount);
    }
}
