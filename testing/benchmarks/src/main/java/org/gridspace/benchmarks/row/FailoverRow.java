package org.gridspace.benchmarks.row;

import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.BenchmarkPeer;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.DurableSpaceCluster;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.server.replication.Durability;

/** Measures how long a client waits when the leader of a space with three replicas is killed. */
final class FailoverRow implements BenchmarkRow {
    private static final String WORK = "the leader of 3 replicas killed";
    private static final int REPLICAS = 3;
    /** The time for which the client keeps making calls after the leader is killed. */
    private static final long CALLS_MILLIS = 3_000;

    @Override
    public String name() {
        return "failover";
    }

    @Override
    public String title() {
        return "longest wait of a client when the leader of its space is killed";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        runner.measureCold(
                WORK,
                RowRunner.measurements(runner.prepare(WORK, List.of(PeerName.GRIDSPACE), BenchmarkPeer::name), ours -> {
                    DurableSpaceCluster space = runner.startDurableSpace(
                            Durability.FSYNC,
                            REPLICAS); // a new space each time, because any host may become the leader
                    ClientProcess client = space.client();
                    client.run(
                            WorkloadRequest.of("gap").with("millis", 1)); // ensures that the client has found the space
                    client.send(WorkloadRequest.of("gap").with("millis", CALLS_MILLIS));
                    space.killFirstHost();
                    Map<MeasuredQuantity, Double> gap = client.awaitResult();
                    runner.stopDurableSpaces();
                    return gap;
                }));
    }
}
