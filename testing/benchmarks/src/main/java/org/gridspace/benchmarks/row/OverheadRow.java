package org.gridspace.benchmarks.row;

import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.PeerName;

/**
 * Measures the cost of a feature by making the same calls to a space that has it and to one that does not.
 *
 * @param other the peer that differs from {@link PeerName#GRIDSPACE} only in this feature
 */
record OverheadRow(String name, String feature, PeerName other) implements BenchmarkRow {
    @Override
    public String title() {
        return "blocking and asynchronous calls, with and without " + feature;
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        String blockingCase = "with and without " + feature + ", write + take, 1 thread";
        String asynchronousCase = "with and without " + feature + ", asynchronous";
        Map<PeerName, ClientProcess> clients = runner.prepare(
                blockingCase,
                List.of(PeerName.GRIDSPACE, other),
                peer -> runner.server(peer).client());
        long millis = runner.scale().turnMillis();
        WorkloadRequest waiting =
                WorkloadRequest.of("write-take").with("threads", 1).with("millis", millis);
        WorkloadRequest asynchronous = WorkloadRequest.of("pipelined")
                .with("run", 100)
                .with("window", 1_000)
                .with("millis", millis);
        runner.measureWarm(blockingCase, RowRunner.measurements(clients, client -> client.run(waiting)));
        runner.measureWarm(asynchronousCase, RowRunner.measurements(clients, client -> client.run(asynchronous)));
    }
}
