package org.gridspace.benchmarks.row;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleBinaryOperator;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.report.BenchmarkResults;
import org.gridspace.benchmarks.report.MedianAndRange;
import org.gridspace.benchmarks.report.Metric;
import org.gridspace.benchmarks.report.PerformanceTarget;

/**
 * Measures the cost of TLS and permission checks by making the same calls to a secured space and to an unsecured one.
 */
final class TlsOverheadRow implements BenchmarkRow {
    private static final String WAITING = "with and without TLS, write + take, 1 thread";
    private static final String ASYNCHRONOUS = "with and without TLS, asynchronous";
    private static final double MAX_ADDED_MICROS = 12;
    private static final double MIN_THROUGHPUT_RATIO = 0.6;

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

    @Override
    public List<PerformanceTarget> targets(WorkloadScale scale) {
        var call = new Metric(WAITING, MeasuredQuantity.WRITE_P50);
        var calls = new Metric(ASYNCHRONOUS, MeasuredQuantity.OPERATIONS);
        return List.of(
                new PerformanceTarget(
                        call,
                        "TLS adds ≤ 12 µs",
                        false,
                        MAX_ADDED_MICROS,
                        results -> compare(results, call, (tls, plain) -> tls - plain)),
                new PerformanceTarget(
                        calls,
                        "TLS reaches ≥ 0.6",
                        true,
                        MIN_THROUGHPUT_RATIO,
                        results -> compare(results, calls, (tls, plain) -> tls / plain)));
    }

    /** Applies {@code how} to the median with TLS and the median without it. */
    private static Optional<MedianAndRange> compare(BenchmarkResults results, Metric metric, DoubleBinaryOperator how) {
        return results.spread(metric, PeerName.TLS)
                .flatMap(tls -> results.spread(metric, PeerName.GRIDSPACE)
                        .map(plain -> MedianAndRange.of(List.of(how.applyAsDouble(tls.median(), plain.median())))));
    }
}
