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
import org.gridspace.benchmarks.order.Figure;
import org.gridspace.benchmarks.order.Operation;
import org.gridspace.benchmarks.order.Order;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.peer.ReleasePeer;
import org.gridspace.benchmarks.peer.Seat;
import org.gridspace.benchmarks.peer.Unavailable;
import org.gridspace.benchmarks.process.Compilers;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.benchmarks.process.ProcessorTime;
import org.gridspace.benchmarks.process.TemporaryFolder;
import org.gridspace.benchmarks.report.ReleaseTable;
import org.gridspace.benchmarks.report.Results;
import org.gridspace.child.image.SandboxImage;
import org.jspecify.annotations.Nullable;

/**
 * Two releases do the same by turns, and what is compared is the processor time that servers and clients need for it: other work on the machine changes
 * that little. Each pair of runs has processes of its own, because what a compiler makes of the same code differs by some per cent from one to the next. Confined
 * to one thread.
 */
public final class ReleaseRun {
    private static final List<Line> IN_MEMORY = Stream.concat(
                    calls("", Operation.values()),
                    Stream.of(new Line("trivial task, from submit to get", Order.of("localTasks"))))
            .toList();
    private static final List<Line> KEPT =
            calls(", kept on disk", Operation.WRITE, Operation.TAKE).toList();

    private static final int MOST_WARMINGS = 8;

    private final Path other;
    private final String only;
    private final int pairs;
    private final Effort effort;
    private final PrintWriter out;
    private final Consumer<String> progress;
    private final Results results = new Results();

    /**
     * How much is done.
     *
     * @param warmCalls calls of each operation before anything counts; again while compilers are at work, in a full run
     * @param calls calls of each operation in a turn
     * @param turns how many turns each release has in a pair
     */
    public record Effort(int warmCalls, int calls, int turns) {
        /** So that figures say something. */
        public static final Effort FULL = new Effort(16_000, 4_000, 5);
        /** Shows that it works. */
        public static final Effort QUICK = new Effort(800, 800, 1);
    }

    /** A line of the table, and what clients do for it. */
    private record Line(String text, Order order) {}

    /** One of the two in a pair of runs. */
    private record Side(Seat seat, ClientProcess client) {}

    /**
     * Nothing is started yet.
     *
     * @param other the unpacked archive of another release
     * @param only what a line of the table must contain to be measured
     * @param out gets the table
     * @param progress told what happens, a line each
     */
    public ReleaseRun(Path other, String only, int pairs, Effort effort, PrintWriter out, Consumer<String> progress) {
        this.other = other;
        this.only = only;
        this.pairs = pairs;
        this.effort = effort;
        this.out = out;
        this.progress = progress;
    }

    /** Measures all pairs, prints the table, and answers whether no operation needs more than it may. */
    public boolean run() throws IOException, InterruptedException {
        for (int pair = 1; pair <= pairs; pair++) {
            progress.accept("pair " + pair + " of " + pairs);
            try (TemporaryFolder folder = TemporaryFolder.create("gridspace-bench-against")) {
                compare(IN_MEMORY, null);
                compare(KEPT, folder.path());
            } catch (Unavailable e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        return ReleaseTable.print(out, results);
    }

    /** Whether any line of the table contains that text. */
    public static boolean hasLine(String text) {
        return !having(text, IN_MEMORY).isEmpty() || !having(text, KEPT).isEmpty();
    }

    private static List<Line> having(String text, List<Line> lines) {
        return lines.stream().filter(line -> line.text().contains(text)).toList();
    }

    private void compare(List<Line> all, @Nullable Path data) throws IOException, InterruptedException, Unavailable {
        List<Line> lines = having(only, all);
        if (lines.isEmpty()) {
            return;
        }
        String ownImage = System.getProperty(SandboxImage.PROPERTY, "");
        try (Seat now = seat(PeerName.GRIDSPACE, JavaCommand.ownClassPath(), ownImage, data);
                Seat then = seat(
                        PeerName.OTHER_RELEASE,
                        List.of(other.resolve("lib").resolve("*").toString()),
                        other.resolve("runtime-image").toString(),
                        data)) {
            List<Side> sides = new ArrayList<>(List.of(new Side(now, now.client()), new Side(then, then.client())));
            for (Line line : lines) {
                warmUp(sides, line);
            }
            Map<String, Map<PeerName, Double>> millis = new LinkedHashMap<>();
            for (int turn = 0; turn < effort.turns(); turn++) {
                for (Line line : lines) {
                    for (Side side : sides) {
                        millis.computeIfAbsent(line.text(), any -> new EnumMap<>(PeerName.class))
                                .merge(side.seat().name(), measured(side, line), Double::sum);
                    }
                }
                Collections.reverse(sides);
            }
            millis.forEach((text, bySide) -> bySide.forEach((name, sum) -> results.add(
                    text,
                    name,
                    Map.of(
                            Figure.PROCESSOR_EACH,
                            sum * TimeUnit.MILLISECONDS.toMicros(1) / effort.turns() / effort.calls()))));
        }
    }

    private void warmUp(List<Side> sides, Line line) throws InterruptedException, Unavailable {
        var compilers = new Compilers();
        int left = effort.equals(Effort.FULL) ? MOST_WARMINGS : 1;
        do {
            for (Side side : sides) {
                side.client().run(line.order().with("times", effort.warmCalls()));
            }
        } while (--left > 0 && !compilers.areDone());
    }

    private static Seat seat(PeerName name, List<String> jars, String image, @Nullable Path data)
            throws IOException, InterruptedException {
        return new ReleasePeer(name, jars, image, data == null ? null : data.resolve(name.name())).start();
    }

    private double measured(Side side, Line line) throws IOException, InterruptedException, Unavailable {
        ProcessorTime before = side.seat().processorTime();
        side.client().run(line.order().with("times", effort.calls()));
        return side.seat().processorTime().millisSince(before);
    }

    private static Stream<Line> calls(String where, Operation... operations) {
        return Stream.of(operations)
                .map(each -> new Line(each.text() + where, Order.of("calls").with("operation", each.ordinal())));
    }
}
