package org.gridspace.benchmarks.row;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.PeerName;

/** Measures whether delayed and dead entries slow down takes and claims of other entries of their class. */
final class DelayedEntriesRow implements BenchmarkRow {
    private static final List<PeerName> OURS = List.of(PeerName.GRIDSPACE);

    @Override
    public String name() {
        return "delayed";
    }

    @Override
    public String title() {
        return "take and claim beside 1 M delayed and dead entries, versus a space without them";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        long count = runner.scale().maxEntryCount();
        String beside = " beside " + CountFormatter.text(count) + " delayed and dead";
        Map<PeerName, ClientProcess> clients = runner.prepare("take" + beside, OURS, peer -> {
            ClientProcess client = runner.server(peer).client();
            client.run(WorkloadRequest.of("fillDelayed").with("count", count));
            return client;
        });
        runner.prepare("take" + beside, OURS, peer -> runner.server(peer).client())
                .forEach((peer, client) -> clients.put(PeerName.EMPTY_SPACE, client));
        runner.measureInterleaved(Stream.of("take", "takeIfExists", "claim")
                .map(call -> {
                    WorkloadRequest request = WorkloadRequest.of(call + "BesideDelayed")
                            .with("count", runner.scale().roundTripsPerTurn());
                    return new BenchmarkCase(
                            call + beside, RowRunner.measurements(clients, client -> client.run(request)));
                })
                .toList());
    }
}
