package org.gridspace.benchmarks.row;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.MeasurementFailedException;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.peer.RunningServer;

/**
 * Measures garbage collection of shared objects by repeatedly replacing the nodes of a shared list. Reports the growth
 * of the server's heap and the longest wait of another client.
 */
final class SharedObjectGarbageRow implements BenchmarkRow {
    /** The pause between the other client's calls. Without it, that client would occupy a whole core. */
    private static final long PAUSE_MILLIS = 3;

    private static final int PARTS = 10;
    private static final double MB = 1 << 20;

    @Override
    public String name() {
        return "garbage";
    }

    @Override
    public String title() {
        return "garbage collection of a shared list whose 10,000 nodes are replaced 10,000 times";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        long links = links(runner.scale());
        String work = work(runner.scale());
        runner.measureOnce(
                work,
                RowRunner.measurements(
                        runner.prepare(work, List.of(PeerName.GRIDSPACE), runner::server),
                        server -> replace(server, links)));
    }

    /**
     * Replaces the nodes in several phases, and measures the server's heap after each. The other client makes calls
     * during every phase except the first.
     */
    private static Map<MeasuredQuantity, Double> replace(RunningServer server, long links)
            throws MeasurementFailedException, InterruptedException, IOException {
        ClientProcess replacing = server.client();
        ClientProcess other = server.client();
        other.run(WorkloadRequest.of("gap").with("millis", 100));
        long before = server.heapUsed();
        long times = Math.max(1, links / PARTS);
        long nanos = 0;
        long growth = 0;
        double gap = 0;
        for (int part = 1; part <= PARTS; part++) {
            other.send(WorkloadRequest.of("gap")
                    .with("pauseMillis", PAUSE_MILLIS)
                    .with("millis", TimeUnit.NANOSECONDS.toMillis(nanos / Math.max(1, part - 1))));
            long start = System.nanoTime();
            double sum = replacing
                    .run(WorkloadRequest.of("replace").with("links", links).with("times", times))
                    .getOrDefault(MeasuredQuantity.NUMBER, 0.0);
            nanos += System.nanoTime() - start;
            gap = Math.max(gap, other.awaitResult().getOrDefault(MeasuredQuantity.GAP, 0.0));
            if (sum != part * times * links) {
                throw new MeasurementFailedException(
                        "the sum of the nodes is " + sum + ", but should be " + part * times * links);
            }
            growth = Math.max(growth, server.heapUsed() - before);
        }
        double made = PARTS * times * links * (double) TimeUnit.SECONDS.toNanos(1) / nanos;
        return Map.of(MeasuredQuantity.OBJECTS, made, MeasuredQuantity.GROWTH, growth / MB, MeasuredQuantity.GAP, gap);
    }

    private static long links(WorkloadScale scale) {
        return scale.tasks() / 2;
    }

    private static String work(WorkloadScale scale) {
        return CountFormatter.text(links(scale)) + " shared nodes, replaced as often";
    }
}
