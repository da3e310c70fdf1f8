package org.gridspace.admin.timeline;

import static org.gridspace.common.QuantityFormat.count;
import static org.gridspace.common.QuantityFormat.preciseTime;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.gridspace.grid.naming.JobNames;
import org.gridspace.job.JobDetails;
import org.gridspace.job.JobDetailsEntry;
import org.gridspace.job.TaskTiming;
import org.gridspace.job.TimingReport;
import org.jspecify.annotations.Nullable;

/**
 * The timings of one job in bounded memory. When there are too many bars, the narrowest are merged, whereas the totals
 * stay exact. Performs no I/O. Not thread-safe.
 */
final class JobTimeline {
    /** The maximum number of workers. The reports of further workers are ignored. */
    static final int MAX_WORKERS = 2_000;

    /** The maximum number of slots that have bars. */
    static final int MAX_LANES = 8_192;

    /** The maximum number of one worker's slots that have bars. */
    static final int MAX_WORKER_LANES = 256;

    private static final Comparator<Bar> BY_START = Comparator.comparingDouble(Bar::start);

    // Estimated sizes in bytes.
    private static final int BAR_BYTES = 80;
    private static final int LANE_BYTES = 450; // with a running attempt
    private static final int WORKER_BYTES = 900;
    private static final int CAUSE_BYTES = 12_000;
    private static final int RESIDENTS_BYTES = 20_000;
    private static final int BASE_BYTES = 10_000;
    private static final int NAMES_FACTOR = 4; // for each encoded byte

    final TimingTotals totals = new TimingTotals();

    private final int maxBars;
    private final Map<String, WorkerTimeline> workers = new LinkedHashMap<>();
    private @Nullable JobDetails details;
    private JobNames names = JobNames.NONE;
    private long namesMillis;
    private int namesBytes;
    private long originMillis;
    private long nowMillis;
    private int bars;
    private int lanes;
    private double resolution;
    private boolean isSorted = true;
    private boolean hasIgnoredWorkers;
    private boolean hasIgnoredLanes;
    private boolean hasMalformedReports;

    /**
     * Creates an empty timeline.
     *
     * @param maxBars the number of bars above which bars are merged; each slot may have a few more
     */
    JobTimeline(int maxBars) {
        this.maxBars = maxBars;
    }

    /** Sets the current time by the space's clock. */
    void advanceTo(long spaceMillis) {
        nowMillis = spaceMillis;
    }

    /** Keeps the details or the names in an entry if they are the latest. */
    void add(JobDetailsEntry entry) {
        JobDetails.of(entry).ifPresent(this::add);
        long writtenMillis = Objects.requireNonNullElse(entry.writtenMillis, -1L);
        JobNames.of(entry).filter(next -> writtenMillis >= namesMillis).ifPresent(next -> {
            names = next;
            namesMillis = writtenMillis;
            namesBytes = NAMES_FACTOR * Objects.requireNonNull(entry.data).length;
        });
    }

    JobNames names() {
        return names;
    }

    /** Returns whether a task that its worker reports as returned has failed in the eyes of its master. */
    private boolean hasFailed(int task, Bar.Outcome outcome) {
        return outcome == Bar.Outcome.RETURNED && names.failedTasks().contains(task);
    }

    /** Keeps the master's details if they are the latest. The first details fix the origin of all positions. */
    void add(JobDetails next) {
        if (details == null) {
            originMillis = next.startMillis();
        }
        if (details == null
                || next.isFinal()
                || (!details.isFinal() && next.writtenMillis() >= details.writtenMillis())) {
            details = next;
        }
    }

    /** Adds a report, unless it is known. The master's details must have been added before. */
    void add(TimingReport report) {
        if (workers.size() >= MAX_WORKERS && !workers.containsKey(report.worker())) {
            hasIgnoredWorkers = true;
            return;
        }
        WorkerTimeline worker = workers.computeIfAbsent(report.worker(), WorkerTimeline::new);
        if (!worker.isNew(report)) {
            return;
        }
        worker.accept(report).forEach(timing -> add(worker, timing));
        for (TaskTiming timing : report.running()) {
            if (lane(worker, timing.slot()) != null) {
                worker.running.put(timing.slot(), timing);
            }
        }
        if (bars > maxBars + minBars()) {
            coarsen();
        }
    }

    private void add(WorkerTimeline worker, TaskTiming timing) {
        Bar bar = bar(worker, timing);
        List<Bar> lane = lane(worker, timing.slot());
        double idleMillis = 0;
        if (lane != null) {
            if (!lane.isEmpty()) {
                Bar last = lane.get(lane.size() - 1);
                isSorted &= last.start() <= bar.start();
                idleMillis = Math.max(0, bar.start() - Math.max(last.end(), timing.queuedMillis()));
            }
            lane.add(bar);
            bars++;
        }
        worker.count(timing, bar);
        totals.add(worker, timing, bar, idleMillis);
    }

    /** Records that an entry could not be decoded. */
    void addMalformed() {
        hasMalformedReports = true;
    }

    private @Nullable List<Bar> lane(WorkerTimeline worker, int slot) {
        if (!worker.lanes.containsKey(slot)) {
            if (lanes >= MAX_LANES || worker.lanes.size() >= MAX_WORKER_LANES) {
                hasIgnoredLanes = true;
                return null;
            }
            lanes++;
            worker.lanes.put(slot, new ArrayList<>());
        }
        return worker.lanes.get(slot);
    }

    /** Returns the number of bars that merging can always reach: one for each slot and outcome. */
    private int minBars() {
        return lanes * Bar.Outcome.values().length;
    }

    private void coarsen() {
        sort();
        do {
            bars = 0;
            double width = Math.max(1, resolution);
            for (WorkerTimeline worker : workers.values()) {
                worker.lanes.replaceAll((slot, lane) -> Bar.merged(lane, width));
                bars += worker.lanes.values().stream().mapToInt(List::size).sum();
            }
            resolution = isRoomy() ? width : 2 * width;
        } while (!isRoomy());
    }

    private boolean isRoomy() {
        return bars <= maxBars * 3 / 4 + minBars();
    }

    private void sort() {
        if (!isSorted) {
            workers.values().forEach(worker -> worker.lanes.values().forEach(lane -> lane.sort(BY_START)));
            isSorted = true;
        }
    }

    /** Returns the bar of one of the attempts in a worker's latest report. */
    Bar bar(WorkerTimeline worker, TaskTiming timing) {
        Bar bar = Bar.of(timing, originMillis, position(worker.writtenMillis() + TimingReport.REFRESH_MILLIS));
        return worker.isLost ? bar.as(Bar.Outcome.LOST, 0) : bar;
    }

    /** Returns a new list of a slot's bars, sorted by start. The bar of a running attempt extends to the present. */
    List<Bar> bars(WorkerTimeline worker, int slot, boolean isOpen) {
        sort();
        List<Bar> all = new ArrayList<>(worker.lanes.getOrDefault(slot, List.of()));
        all.replaceAll(
                bar -> bar.count() == 1 && hasFailed(bar.task(), bar.outcome()) ? bar.as(Bar.Outcome.FAILED, 0) : bar);
        TaskTiming running = worker.running.get(slot);
        if (running != null) {
            Bar bar = bar(worker, running);
            all.add(isOpen && !worker.isLost ? bar.as(Bar.Outcome.RUNNING, position(nowMillis)) : bar);
            all.sort(BY_START);
        }
        return all;
    }

    /** Returns the slowest finished attempts and all unfinished attempts of single tasks, slowest first. */
    List<AttemptSummary> slowest() {
        List<AttemptSummary> all = new ArrayList<>(totals.slowest);
        all.replaceAll(attempt -> hasFailed(attempt.task(), attempt.outcome()) ? attempt.asFailed() : attempt);
        for (WorkerTimeline worker : workers.values()) {
            worker.running.values().stream()
                    .filter(timing -> timing.tasks() == 1)
                    .forEach(timing -> all.add(AttemptSummary.of(worker, timing, bar(worker, timing))));
        }
        all.sort(TimingTotals.SLOWEST_FIRST);
        return all;
    }

    /** Converts a time by the space's clock to milliseconds since the start of the job. */
    double position(long spaceMillis) {
        return Math.max(0, spaceMillis - originMillis);
    }

    /** Returns the workers in the order of their first reports. */
    Collection<WorkerTimeline> workers() {
        return workers.values();
    }

    /** Returns the master's latest details, or null if there are none. */
    @Nullable
    JobDetails details() {
        return details;
    }

    long originMillis() {
        return originMillis;
    }

    long nowMillis() {
        return nowMillis;
    }

    /** Returns the estimated size in bytes. */
    long bytes() {
        return BASE_BYTES
                + namesBytes
                + (long) bars * BAR_BYTES
                + (long) lanes * LANE_BYTES
                + (long) workers.size() * WORKER_BYTES
                + (details == null ? 0 : (long) details.failures().size() * CAUSE_BYTES)
                + (details == null || details.residents() == null ? 0 : RESIDENTS_BYTES);
    }

    /** Returns sentences that say which timings are missing. */
    List<String> gaps(JobFacts job) {
        List<String> notes = new ArrayList<>();
        boolean hasGaps = workers.values().stream().anyMatch(WorkerTimeline::hasGaps);
        if (workers.isEmpty()) {
            notes.add(
                    job.isOpen() && details != null
                            ? "No worker has reported timings yet."
                            : "There are no timings: no task has run, the job was very short, or its timings have expired.");
        } else if (totals.returned < job.returned() && (hasGaps || !job.isOpen())) {
            notes.add("The timings cover " + count(totals.returned) + " of the " + count(job.returned())
                    + " tasks that have returned.");
        }
        if (hasGaps) {
            notes.add("Some timings are missing, because the space keeps only the latest or has refused them.");
        }
        if (hasIgnoredWorkers) {
            notes.add("Only the first " + count(MAX_WORKERS) + " workers are included.");
        }
        if (hasMalformedReports) {
            notes.add("Malformed reports were ignored.");
        }
        return notes;
    }

    /** Returns sentences that say which bars are missing or stand for several tasks. */
    List<String> barNotes(JobFacts job) {
        List<String> notes = gaps(job);
        if (totals.summarized > 0) {
            notes.add("The workers have summarized " + count(totals.summarized, "short task", "short tasks")
                    + " by slot.");
        }
        if (resolution > 0) {
            notes.add("To limit memory, tasks shorter than " + preciseTime(resolution)
                    + " may be merged at every zoom level.");
        }
        if (hasIgnoredLanes) {
            notes.add("At most " + MAX_WORKER_LANES + " slots of a worker and " + count(MAX_LANES)
                    + " slots of the job are drawn.");
        }
        return notes;
    }
}
