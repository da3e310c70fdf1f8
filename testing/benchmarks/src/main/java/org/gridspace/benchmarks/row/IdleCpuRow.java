package org.gridspace.benchmarks.row;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.DurableSpaceCluster;
import org.gridspace.benchmarks.peer.IdleLogCluster;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.process.CpuTimeSample;
import org.gridspace.server.replication.Durability;

/** Measures the CPU usage of a host that leads idle spaces with three replicas each. */
final class IdleCpuRow implements BenchmarkRow {
    private static final String ONE = "idle leader of 3 replicas";
    private static final String FURTHER = "each further idle space of 3 replicas";
    private static final int REPLICAS = 3;
    private static final int MANY = 10;
    private static final double PERCENT = 100;
    /** The settling time and the measuring time, as multiples of the duration of a measurement in other rows. */
    private static final int SETTLE_FACTOR = 20;

    private static final int MEASURE_FACTOR = 10;

    @Override
    public String name() {
        return "idle";
    }

    @Override
    public String title() {
        return "CPU usage of the leader of an idle replicated space, and of each additional space";
    }

    /** Returns the CPU time that a process has used so far. */
    private interface CpuTimeSource {
        CpuTimeSample now() throws IOException;
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        WorkloadScale scale = runner.scale();
        WorkloadRequest warmUp =
                WorkloadRequest.of("write-take").with("threads", 1).with("millis", 2 * scale.millis());
        Map<PeerName, DurableSpaceCluster> space = runner.prepare(ONE, List.of(PeerName.GRIDSPACE), peer -> {
            DurableSpaceCluster kept = runner.startDurableSpace(Durability.FSYNC, REPLICAS);
            kept.client().run(warmUp);
            kept.stopClients();
            return kept;
        });
        runner.measureCold(
                ONE,
                RowRunner.measurements(
                        space, kept -> Map.of(MeasuredQuantity.CORE, percent(scale, kept::firstHostCpuTime))));
        runner.stopDurableSpaces();
        Map<PeerName, Integer> logs = runner.prepare(FURTHER, List.of(PeerName.GRIDSPACE), peer -> MANY);
        runner.measureCold(FURTHER, RowRunner.measurements(logs, many -> {
            try (IdleLogCluster one = IdleLogCluster.start(1, scale.warmUpWrites());
                    IdleLogCluster more = IdleLogCluster.start(1 + many, scale.warmUpWrites())) {
                double alone = percent(scale, one::leaderCpuTime);
                return Map.of(MeasuredQuantity.CORE, (percent(scale, more::leaderCpuTime) - alone) / many);
            }
        }));
    }

    /** Waits for a new process to settle, and returns its CPU usage as a percentage of one core. */
    private static double percent(WorkloadScale scale, CpuTimeSource source) throws IOException, InterruptedException {
        TimeUnit.MILLISECONDS.sleep(SETTLE_FACTOR * scale.millis()); // let the JIT compiler finish
        CpuTimeSample before = source.now();
        long start = System.nanoTime();
        TimeUnit.MILLISECONDS.sleep(MEASURE_FACTOR * scale.millis());
        double millis = (System.nanoTime() - start) / (double) TimeUnit.MILLISECONDS.toNanos(1);
        return PERCENT * source.now().millisSince(before) / millis;
    }
}
