package org.gridspace.benchmarks.row;

import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.PeerName;

/**
 * Measures the cost of TLS and permission checks by making the same calls to a secured space and to an unsecured one.
 */
final class TlsOverheadRow implements BenchmarkRow {
    private static final String WAITING = "with and without TLS, write + take, 1 thread";
    private static final String ASYNCHRONOUS = "with and without TLS, asynchronous";

    @Override
    public String name() {
        return "encrypted";
    }

    @Override
    public String title() {
        return "blocking and asynchronous calls, with and without TLS";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        Map<PeerName, ClientProcess> clients = runner.prepare(
                WAITING,
                List.of(PeerName.GRIDSPACE, PeerName.TLS),
                peer -> runner.server(peer).client());
        long millis = runner.scale().turnMillis();
        WorkloadRequest waiting =
                WorkloadRequest.of("write-take").with("threads", 1).with("millis", millis);
        WorkloadRequest asynchronous = WorkloadRequest.of("pipelined")
                .with("run", 100)
                .with("window", 1_000)
                .with("millis", millis);
        runner.measureWarm(WAITING, RowRunner.measurements(clients, client -> client.run(waiting)));
        runner.measureWarm(ASYNCHRONOUS, RowRunner.measurements(clients, client -> client.run(asynchronous)));
    }
}
