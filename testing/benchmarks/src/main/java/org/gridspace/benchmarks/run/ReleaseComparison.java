package org.gridspace.benchmarks.run;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.SpaceOperation;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.MeasurementFailedException;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.peer.ReleasePeer;
import org.gridspace.benchmarks.peer.RunningServer;
import org.gridspace.benchmarks.process.CpuTimeSample;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.benchmarks.process.JitActivityMonitor;
import org.gridspace.benchmarks.process.TemporaryFolder;
import org.gridspace.benchmarks.report.BenchmarkResults;
import org.gridspace.benchmarks.report.ReleaseComparisonTable;
import org.gridspace.sandbox.runtime.image.SandboxImage;
import org.jspecify.annotations.Nullable;

/**
 * Compares the CPU time that the servers and clients of two releases use for the same operations. Other load on the
 * machine has little effect on the result, because the releases are measured alternately and CPU time hardly depends on
 * that load. Each pair of runs uses new processes, because the speed of JIT-compiled code varies by a few percent
 * between processes. Confined to one thread.
 */
public final class ReleaseComparison {
    private static final List<Line> IN_MEMORY = Stream.concat(
                    calls("", SpaceOperation.values()),
                    Stream.of(new Line("trivial task, from submit to get", WorkloadRequest.of("localTasks"))))
            .toList();
    private static final List<Line> DURABLE =
            calls(", kept on disk", SpaceOperation.WRITE, SpaceOperation.TAKE).toList();

    private static final int MAX_WARM_UPS = 8;

    private final Path other;
    private final String only;
    private final int pairs;
    private final CallCounts effort;
    private final PrintWriter out;
    private final Consumer<String> progress;
    private final BenchmarkResults results = new BenchmarkResults();

    /**
     * The size of a comparison.
     *
     * @param warmCalls the number of warm-up calls per operation; a full run repeats them while the JIT compilers are
     *     busy
     * @param calls the number of calls per operation in one turn
     * @param turns the number of turns per release in one pair of runs
     */
    public record CallCounts(int warmCalls, int calls, int turns) {
        /** Enough calls for meaningful results. */
        public static final CallCounts FULL = new CallCounts(16_000, 4_000, 5);
        /** Enough calls for a smoke test. */
        public static final CallCounts QUICK = new CallCounts(800, 800, 1);
    }

    /** A line of the table, and the request that clients run to measure it. */
    private record Line(String text, WorkloadRequest request) {}

    /** The server and client of one release in a pair of runs. */
    private record Side(RunningServer server, ClientProcess client) {}

    /**
     * Creates a comparison without starting any process.
     *
     * @param other the directory of the other release
     * @param only the text that the label of an operation must contain to be measured
     * @param out receives the table
     * @param progress receives progress messages, one line each
     */
    public ReleaseComparison(
            Path other, String only, int pairs, CallCounts effort, PrintWriter out, Consumer<String> progress) {
        this.other = other;
        this.only = only;
        this.pairs = pairs;
        this.effort = effort;
        this.out = out;
        this.progress = progress;
    }

    /** Measures all pairs, prints the table, and returns whether every operation is within the allowed CPU time. */
    public boolean run() throws IOException, InterruptedException {
        for (int pair = 1; pair <= pairs; pair++) {
            progress.accept("pair " + pair + " of " + pairs);
            try (TemporaryFolder folder = TemporaryFolder.create("gridspace-bench-against")) {
                compare(IN_MEMORY, null);
                compare(DURABLE, folder.path());
            } catch (MeasurementFailedException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        return ReleaseComparisonTable.print(out, results);
    }

    /** Returns whether the label of any operation contains the given text. */
    public static boolean hasLine(String text) {
        return !linesContaining(text, IN_MEMORY).isEmpty()
                || !linesContaining(text, DURABLE).isEmpty();
    }

    private static List<Line> linesContaining(String text, List<Line> lines) {
        return lines.stream().filter(line -> line.text().contains(text)).toList();
    }

    private void compare(List<Line> all, @Nullable Path data)
            throws IOException, InterruptedException, MeasurementFailedException {
        List<Line> lines = linesContaining(only, all);
        if (lines.isEmpty()) {
            return;
        }
        String ownImage = System.getProperty(SandboxImage.PROPERTY, "");
        try (RunningServer current = server(PeerName.GRIDSPACE, JavaCommand.ownClassPath(), ownImage, data);
                RunningServer baseline = server(
                        PeerName.OTHER_RELEASE,
                        List.of(other.resolve("lib").resolve("*").toString()),
                        other.resolve("runtime-image").toString(),
                        data)) {
            List<Side> sides = new ArrayList<>(
                    List.of(new Side(current, current.client()), new Side(baseline, baseline.client())));
            warmUp(sides, lines);
            Map<String, Map<PeerName, Double>> millis = new LinkedHashMap<>();
            for (int turn = 0; turn < effort.turns(); turn++) {
                for (Line line : lines) {
                    for (Side side : sides) {
                        millis.computeIfAbsent(line.text(), any -> new EnumMap<>(PeerName.class))
                                .merge(side.server().name(), measure(side, line), Double::sum);
                    }
                }
                Collections.reverse(sides);
            }
            millis.forEach((text, bySide) -> bySide.forEach((name, sum) -> results.add(
                    text,
                    name,
                    Map.of(
                            MeasuredQuantity.PROCESSOR_EACH,
                            sum * TimeUnit.MILLISECONDS.toMicros(1) / effort.turns() / effort.calls()))));
        }
    }

    private void warmUp(List<Side> sides, List<Line> lines) throws InterruptedException, MeasurementFailedException {
        var compilers = new JitActivityMonitor();
        int left = effort.equals(CallCounts.FULL) ? MAX_WARM_UPS : 1;
        do {
            for (Line line : lines) { // each equally often, because a take needs the entries of a write
                for (Side side : sides) {
                    side.client().run(line.request().with("times", effort.warmCalls()));
                }
            }
        } while (--left > 0 && !compilers.areDone());
    }

    private static RunningServer server(PeerName name, List<String> jars, String image, @Nullable Path data)
            throws IOException, InterruptedException {
        return new ReleasePeer(name, jars, image, data == null ? null : data.resolve(name.name())).start();
    }

    private double measure(Side side, Line line) throws IOException, InterruptedException, MeasurementFailedException {
        CpuTimeSample before = side.server().cpuTime();
        side.client().run(line.request().with("times", effort.calls()));
        return side.server().cpuTime().millisSince(before);
    }

    private static Stream<Line> calls(String where, SpaceOperation... operations) {
        return Stream.of(operations)
                .map(each -> new Line(
                        each.text() + where, WorkloadRequest.of("calls").with("operation", each.ordinal())));
    }
}
