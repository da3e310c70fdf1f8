package org.gridspace.benchmarks.row;

import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.PeerName;

/**
 * Measures the throughput of one thread that does not wait for replies. Outrigger has no asynchronous API and is not
 * included.
 */
final class PipelinedRow implements BenchmarkRow {
    private static final String WORK = "asynchronous write + take, 1 client";
    private static final long RUN = 100;
    private static final long WINDOW = 1_000;

    @Override
    public String name() {
        return "pipelined";
    }

    @Override
    public String title() {
        return "asynchronous writes and takes from one thread; Redis uses pipelines of 100";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        WorkloadRequest request = new WorkloadRequest("pipelined", Map.of("run", RUN, "window", WINDOW))
                .with("millis", runner.scale().turnMillis());
        Map<PeerName, ClientProcess> clients = runner.prepare(
                WORK,
                List.of(PeerName.GRIDSPACE, PeerName.REDIS),
                peer -> runner.server(peer).client());
        runner.measureWarm(WORK, RowRunner.measurements(clients, client -> client.run(request)));
    }
}
