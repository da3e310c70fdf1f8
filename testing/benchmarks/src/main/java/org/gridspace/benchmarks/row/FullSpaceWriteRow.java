package org.gridspace.benchmarks.row;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.MeasurementFailedException;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.peer.RunningServer;

/**
 * Compares a write to an empty space with a write to a space that is full of entries, blocked takes for other keys, and
 * event registrations.
 */
final class FullSpaceWriteRow implements BenchmarkRow {
    private static final String EMPTY = "write to an empty space";

    @Override
    public String name() {
        return "crowd";
    }

    @Override
    public String title() {
        return "write to a space with 1 M entries, 100,000 blocked takes and 10,000 registrations";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        WorkloadScale scale = runner.scale();
        List<PeerName> gridspaceOnly = List.of(PeerName.GRIDSPACE);
        Map<PeerName, ClientProcess> empty = runner.prepare(EMPTY, gridspaceOnly, peer -> {
            ClientProcess client = runner.server(peer).client();
            WarmUp.run(client, runner.scale());
            return client;
        });
        Map<PeerName, ClientProcess> takers =
                runner.prepare(takers(scale), gridspaceOnly, peer -> fillSpace(runner, runner.server(peer)));
        Map<PeerName, ClientProcess> all = runner.prepare(all(scale), gridspaceOnly, peer -> {
            RunningServer server = runner.server(peer);
            ClientProcess client = fillSpace(runner, server);
            server.client().run(WorkloadRequest.of("registrations").with("count", scale.registrations()));
            return client;
        });
        runner.measureInterleaved(List.of(
                new BenchmarkCase(EMPTY, measurements(runner, empty)),
                new BenchmarkCase(takers(scale), measurements(runner, takers)),
                new BenchmarkCase(all(scale), measurements(runner, all))));
    }

    /** Fills a space with entries and blocked takes, and returns a client that has no blocked takes of its own. */
    private static ClientProcess fillSpace(RowRunner runner, RunningServer server)
            throws IOException, InterruptedException, MeasurementFailedException {
        ClientProcess client = server.client();
        WarmUp.run(client, runner.scale());
        client.run(new WorkloadRequest(
                "fill",
                Map.of(
                        "count",
                        runner.scale().maxEntryCount(),
                        "seconds",
                        runner.scale().fillSeconds())));
        server.client()
                .run(WorkloadRequest.of("takers").with("count", runner.scale().blockedTakes()));
        return client;
    }

    private static Map<PeerName, RowRunner.Measurement> measurements(
            RowRunner runner, Map<PeerName, ClientProcess> clients) {
        WorkloadRequest request = new WorkloadRequest(
                "write", Map.of("count", 0L, "millis", runner.scale().turnMillis()));
        return RowRunner.measurements(clients, client -> client.run(request));
    }

    private static String takers(WorkloadScale scale) {
        return "write beside " + CountFormatter.text(scale.maxEntryCount()) + " entries, "
                + CountFormatter.text(scale.blockedTakes()) + " takes";
    }

    private static String all(WorkloadScale scale) {
        return takers(scale) + ", " + CountFormatter.text(scale.registrations()) + " registrations";
    }
}
