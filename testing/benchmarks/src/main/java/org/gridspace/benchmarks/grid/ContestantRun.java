package org.gridspace.benchmarks.grid;

import com.example.benchmark.TaskWorkloads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.process.ChildProcess;
import org.gridspace.benchmarks.report.BenchmarkResults;
import org.gridspace.benchmarks.report.MedianAndRange;
import org.jspecify.annotations.Nullable;

/**
 * Runs the task benchmarks once for one of the compared systems. If a benchmark fails, this class records the reason
 * and continues. Confined to one thread.
 */
final class ContestantRun {
    private static final String PROGRAM = "program";
    private static final int PROBE_ROUND_TRIPS = 5;

    private final PeerName name;
    private final Contestant contestant;
    private final double percent;
    private final BenchmarkResults results;
    private final Consumer<String> progress;

    /** The running program, or null before the first row and after a failure. */
    private @Nullable ChildProcess program;

    private boolean isWarm;

    ContestantRun(
            PeerName name, Contestant contestant, double percent, BenchmarkResults results, Consumer<String> progress) {
        this.name = name;
        this.contestant = contestant;
        this.percent = percent;
        this.results = results;
        this.progress = line -> progress.accept(name.text() + ": " + line);
    }

    /** Measures the rows on one new grid. */
    void run(List<TaskRow> rows) throws InterruptedException {
        List<TaskRow> left = new ArrayList<>(rows);
        if (contestant.hasStandalone() && (left.contains(TaskRow.START) || left.contains(TaskRow.EXIT))) {
            measureStandalone(left);
        }
        if (left.isEmpty()) {
            return;
        }
        progress.accept("starting the grid");
        try (var session = new Session()) {
            long start = System.nanoTime();
            String address = contestant.startGrid(session);
            if (!address.isEmpty() && left.get(0).isCold()) {
                // The cold rows measure a new program on a grid that has already served another one.
                timeFirstResult(session, contestant.program(session, address));
                finishFirstProgram(session, secondsSince(start), left);
            }
            while (!left.isEmpty()) {
                measureOrRecordFailure(left.remove(0), session, address);
            }
        } catch (IOException e) {
            progress.accept(String.valueOf(e.getMessage()));
            left.forEach(row -> results.unavailable(row.text(), name, String.valueOf(e.getMessage())));
        }
    }

    /** The first start is not recorded, because it fills the file cache and creates class archives. */
    private void measureStandalone(List<TaskRow> left) throws InterruptedException {
        try (var session = new Session()) {
            timeFirstResult(session, contestant.standalone(session));
            session.stop(PROGRAM);
            finishFirstProgram(session, timeFirstResult(session, contestant.standalone(session)), left);
        } catch (IOException e) {
            for (TaskRow row : List.of(TaskRow.START, TaskRow.EXIT)) {
                if (left.remove(row)) {
                    recordFailure(row, e);
                }
            }
        }
    }

    /** Ends a program that has its first result. Records its start and exit, and removes these rows from the list. */
    private void finishFirstProgram(Session session, double startSeconds, List<TaskRow> left)
            throws InterruptedException {
        if (left.remove(TaskRow.START)) {
            record(TaskRow.START, startSeconds);
        }
        if (left.remove(TaskRow.EXIT)) {
            try {
                record(TaskRow.EXIT, startSeconds + session.timeExit(PROGRAM));
            } catch (IOException e) {
                recordFailure(TaskRow.EXIT, e);
            }
        }
        session.stop(PROGRAM);
    }

    private void measureOrRecordFailure(TaskRow row, Session session, String address) throws InterruptedException {
        try {
            measure(row, session, address);
        } catch (IOException e) {
            recordFailure(row, e);
            session.stop(PROGRAM);
            program = null;
        }
    }

    private void measure(TaskRow row, Session session, String address) throws IOException, InterruptedException {
        ChildProcess running = program;
        if (running == null) {
            Command command = contestant.program(session, address);
            session.awaitIdle();
            long start = System.nanoTime();
            running = session.start(PROGRAM, command);
            running.awaitReady(Session.START_TIMEOUT);
            program = running;
            isWarm = false;
            if (row == TaskRow.NEW_PROGRAM) {
                record(row, secondsSince(start));
                return;
            }
        }
        if (row == TaskRow.DELAY) {
            requireDelay(session, running);
        }
        if (!isWarm && (row.isWarm() || row == TaskRow.DELAY)) {
            WorkloadRun.start(session, running, "warm-up", TaskRow.TRIVIAL.count(percent))
                    .nextValues();
            isWarm = true;
        }
        if (isWarm) {
            session.awaitIdle();
        }
        WorkloadRun workload = WorkloadRun.start(session, running, row.text(), row.count(percent));
        if (row == TaskRow.STREAM) {
            measureStream(workload, session);
        } else {
            record(row, workload.nextValues());
            recordCpuTime(row, workload);
            isWarm |= row == TaskRow.TRIVIAL;
        }
    }

    /** Checks that no connection bypasses the proxy. A round trip must cross it four times, via the space. */
    private static void requireDelay(Session session, ChildProcess program) throws IOException, InterruptedException {
        WorkloadRun probe = WorkloadRun.start(session, program, TaskRow.ROUND_TRIP.text(), PROBE_ROUND_TRIPS);
        double millis = probe.nextValues()[0] / 1_000;
        if (millis < 4 * GridspaceContestant.DELAY.toMillis()) {
            throw new IOException("a task took only " + Math.round(millis) + " ms, so it bypassed the delaying proxy");
        }
    }

    private void measureStream(WorkloadRun workload, Session session) throws IOException, InterruptedException {
        String row = TaskRow.STREAM.text();
        List<Double> rates = new ArrayList<>();
        Map<String, Double> halfway = Map.of();
        for (double[] reply = workload.nextValues(); reply.length > 0; reply = workload.nextValues()) {
            rates.add(reply[0]);
            progress.accept(String.format(Locale.ROOT, "%s, part %d: %.0f task/s", row, rates.size(), reply[0]));
            if (rates.size() == TaskWorkloads.STREAM_INTERVALS / 2) {
                halfway = session.peakMemory();
            }
        }
        record(TaskRow.STREAM, steadiness(rates));
        recordCpuTime(TaskRow.STREAM, workload);
        for (int i = 0; i < rates.size(); i++) {
            results.add(row + ", part " + (i + 1), name, Map.of(MeasuredQuantity.TASKS, rates.get(i)));
        }
        for (Map.Entry<String, Double> peak : session.peakMemory().entrySet()) {
            results.add(
                    row + ", " + peak.getKey(),
                    name,
                    Map.of(
                            MeasuredQuantity.PEAK_HALFWAY,
                            halfway.getOrDefault(peak.getKey(), Double.NaN),
                            MeasuredQuantity.PEAK,
                            peak.getValue()));
        }
    }

    /** Returns the lowest rate in percent of the median. Ignores the first rate, which includes the warm-up. */
    static double steadiness(List<Double> rates) {
        MedianAndRange warm = MedianAndRange.of(rates.subList(1, rates.size()));
        return 100 * warm.low() / warm.median();
    }

    private static double timeFirstResult(Session session, Command command) throws IOException, InterruptedException {
        long start = System.nanoTime();
        session.start(PROGRAM, command).awaitReady(Session.START_TIMEOUT);
        return secondsSince(start);
    }

    private void record(TaskRow row, double... values) {
        Map<MeasuredQuantity, Double> figures = new EnumMap<>(MeasuredQuantity.class);
        for (int i = 0; i < values.length; i++) {
            figures.put(row.quantities().get(i), values[i]);
        }
        results.add(row.text(), name, figures);
        progress.accept(String.format(
                Locale.ROOT,
                "%s: %.2f %s",
                row.text(),
                values[0],
                row.quantities().get(0).text()));
    }

    private void recordCpuTime(TaskRow row, WorkloadRun workload) {
        MeasuredQuantity quantity =
                Set.of(TaskRow.MAP, TaskRow.MAP_LOOP, TaskRow.K_MEANS, TaskRow.THUMBNAILS, TaskRow.FOLDER)
                                .contains(row)
                        ? MeasuredQuantity.PROCESSOR_PER_ELEMENT
                        : MeasuredQuantity.PROCESSOR_PER_TASK;
        results.add(row.text(), name, Map.of(quantity, workload.cpuMicrosPerTask()));
    }

    private void recordFailure(TaskRow row, IOException cause) {
        results.unavailable(row.text(), name, String.valueOf(cause.getMessage()));
        progress.accept(row.text() + ": " + cause.getMessage());
    }

    private static double secondsSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }
}
