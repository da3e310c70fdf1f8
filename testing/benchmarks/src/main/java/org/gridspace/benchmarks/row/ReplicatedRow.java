package org.gridspace.benchmarks.row;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.DurableSpaceCluster;
import org.gridspace.benchmarks.peer.MeasurementFailedException;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.process.CpuTimeSample;
import org.gridspace.server.replication.Durability;

/**
 * Measures the throughput of asynchronous calls to a durable space with three replicas. A call counts once a majority
 * of the replicas has stored it.
 */
final class ReplicatedRow implements BenchmarkRow {
    private static final int REPLICAS = 3;
    private static final long RUN = 100;
    private static final long WINDOW = 4_000;
    /** The warm-up is long because four JVMs compile the same code at once and share the cores. */
    private static final int WARM_UP_TURNS = 60;

    @Override
    public String name() {
        return "replicated";
    }

    @Override
    public String title() {
        return "asynchronous writes and takes from one thread, in a space with three replicas";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        WorkloadRequest request = new WorkloadRequest("pipelined", Map.of("run", RUN, "window", WINDOW))
                .with("millis", runner.scale().turnMillis());
        for (Durability durability : Durability.values()) {
            Map<PeerName, SpaceWithClient> spaces =
                    runner.prepare(work(durability), List.of(PeerName.GRIDSPACE), peer -> {
                        DurableSpaceCluster space = runner.startDurableSpace(durability, REPLICAS);
                        ClientProcess client = space.client();
                        client.run(request.with(
                                "millis", WARM_UP_TURNS * runner.scale().turnMillis()));
                        return new SpaceWithClient(space, client);
                    });
            runner.measureWarm(work(durability), RowRunner.measurements(spaces, loaded -> loaded.run(request)));
            runner.stopDurableSpaces();
        }
    }

    /** A space and its client. */
    private record SpaceWithClient(DurableSpaceCluster space, ClientProcess client) {
        Map<MeasuredQuantity, Double> run(WorkloadRequest request)
                throws MeasurementFailedException, InterruptedException, IOException {
            CpuTimeSample before = space.totalCpuTime();
            long start = System.nanoTime();
            double perSecond = client.run(request).getOrDefault(MeasuredQuantity.OPERATIONS, Double.NaN);
            double calls = perSecond * (System.nanoTime() - start) / TimeUnit.SECONDS.toNanos(1);
            double micros = space.totalCpuTime().millisSince(before) * TimeUnit.MILLISECONDS.toMicros(1);
            return Map.of(MeasuredQuantity.OPERATIONS, perSecond, MeasuredQuantity.PROCESSOR_EACH, micros / calls);
        }
    }

    private static String work(Durability durability) {
        return "write + take, " + REPLICAS + " replicas, " + durability.name().toLowerCase(Locale.ROOT);
    }
}
