package org.gridspace.benchmarks.row;

import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.server.replication.Durability;

/**
 * Measures the latency of blocking calls from one thread to a space with three replicas, two of which must have each
 * entry on disk. The baseline is the Raft library with its own client.
 */
final class DurableLatencyRow implements BenchmarkRow {
    private static final String WORK = "write + take, 1 thread, 3 replicas, fsync";
    private static final int REPLICAS = 3;

    @Override
    public String name() {
        return "durable-latency";
    }

    @Override
    public String title() {
        return "blocking writes synced to disk on a majority, compared with the Raft library alone";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        WorkloadRequest request = new WorkloadRequest(
                "write-take", Map.of("threads", 1L, "millis", runner.scale().turnMillis()));
        Map<PeerName, ClientProcess> clients = runner.prepare(
                WORK,
                List.of(PeerName.GRIDSPACE, PeerName.RAFT),
                peer -> peer.name() == PeerName.RAFT
                        ? runner.server(peer).client()
                        : runner.startDurableSpace(Durability.FSYNC, REPLICAS).client());
        runner.measureWarm(WORK, RowRunner.measurements(clients, client -> client.run(request)));
    }
}
