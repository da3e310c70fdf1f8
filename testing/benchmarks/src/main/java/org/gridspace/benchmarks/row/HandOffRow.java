package org.gridspace.benchmarks.row;

import java.util.Map;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.MeasurementFailedException;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.peer.RunningServer;

/** Measures the latency of passing an entry between two client processes, one of which is always blocked in a take. */
final class HandOffRow implements BenchmarkRow {
    private static final String WORK = "hand-off to a blocked take, 2 processes";

    @Override
    public String name() {
        return "hand-off";
    }

    @Override
    public String title() {
        return "latency from a write until the blocked take of another process returns";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        Map<PeerName, Pair> pairs = runner.prepare(WORK, BenchmarkRows.SPACES, peer -> {
            RunningServer server = runner.server(peer);
            return new Pair(server.client(), server.client());
        });
        long roundTrips = runner.scale().roundTripsPerTurn();
        runner.measureWarm(WORK, RowRunner.measurements(pairs, pair -> pair.play(roundTrips)));
    }

    /** The two client processes. The latency is measured for the entries that the first one takes. */
    private record Pair(ClientProcess first, ClientProcess second) {
        Map<MeasuredQuantity, Double> play(long roundTrips) throws MeasurementFailedException, InterruptedException {
            second.send(WorkloadRequest.of("hand-back").with("throws", roundTrips));
            first.send(WorkloadRequest.of("hand-off").with("throws", roundTrips));
            second.awaitResult();
            return first.awaitResult();
        }
    }
}
