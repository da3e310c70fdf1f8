package org.gridspace.admin.timeline;

import static org.gridspace.common.QuantityFormat.count;
import static org.gridspace.common.QuantityFormat.preciseTime;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of a job within a period, by worker and slot. Positions are milliseconds since the job's start.
 * Immutable.
 *
 * @param originMillis the job's start by the space's clock
 * @param end the end of the job's last bar
 * @param workerCount the number of all workers, of which {@code workers} may be a part
 * @param notes sentences that say what is merged or missing
 */
public record TaskStream(
        long originMillis,
        double start,
        double end,
        double from,
        double to,
        int pixels,
        int workerCount,
        int firstWorker,
        List<Worker> workers,
        List<String> notes) {
    /** The maximum width of a view. */
    public static final int MAX_PIXELS = 4_000;

    /** The maximum number of lanes in one stream. */
    static final int MAX_LANES = JobTimeline.MAX_WORKER_LANES;

    /** The maximum number of bars in one stream. */
    static final int MAX_BARS = 40_000;

    /**
     * The part of a job that is requested.
     *
     * @param to the end of the period, or null for the end of the job
     * @param firstWorker the number of workers to skip
     */
    public record View(double from, @Nullable Double to, int pixels, int firstWorker) {
        /** Checks the arguments. */
        public View {
            if (!Double.isFinite(from) || (to != null && !(Double.isFinite(to - from) && to > from))) {
                throw new IllegalArgumentException("from and to must be finite, and from must be less than to");
            } else if (pixels < 1 || pixels > MAX_PIXELS || firstWorker < 0) {
                throw new IllegalArgumentException(
                        "pixels must be from 1 to " + MAX_PIXELS + ", and firstWorker must not be negative");
            }
        }
    }

    /** A worker; {@code lostAt} is the position of its last report if it is lost, and otherwise null. */
    record Worker(String id, String machine, @Nullable Double lostAt, List<Lane> lanes) {}

    /** A slot with its bars, sorted by start. */
    record Lane(int slot, List<Bar> bars) {}

    static TaskStream of(JobFacts job, JobTimeline timeline, View view) {
        List<Worker> workers = new ArrayList<>();
        List<List<Bar>> lanes = new ArrayList<>();
        double end = 0;
        int index = 0;
        for (WorkerTimeline worker : timeline.workers()) {
            boolean isShown = index++ == view.firstWorker + workers.size()
                    && workers.size() < MAX_LANES
                    && lanes.size() + worker.lanes.size() <= MAX_LANES;
            List<Lane> workerLanes = new ArrayList<>();
            for (int slot : worker.lanes.keySet()) {
                List<Bar> bars = timeline.bars(worker, slot, job.isOpen());
                end = Math.max(end, bars.stream().mapToDouble(Bar::end).max().orElse(0));
                workerLanes.add(new Lane(slot, bars));
            }
            if (isShown) {
                workerLanes.forEach(lane -> lanes.add(lane.bars));
                Double lostAt = worker.isLost ? timeline.position(worker.writtenMillis()) : null;
                workers.add(new Worker(worker.shortId(), worker.machine(), lostAt, workerLanes));
            }
        }
        double to = view.to == null ? Math.max(end, view.from + 1) : view.to;
        lanes.forEach(bars -> bars.removeIf(bar -> bar.end() < view.from || bar.start() > to));
        List<String> notes = timeline.barNotes(job);
        merge(lanes, (to - view.from) / view.pixels, notes);
        if (workers.size() < index) {
            notes.add(count(workers.size()) + " of " + count(index) + " workers are shown.");
        }
        return new TaskStream(
                timeline.originMillis(),
                0,
                Bar.rounded(end),
                view.from,
                to,
                view.pixels,
                index,
                view.firstWorker,
                workers,
                notes);
    }

    /** Merges the bars that are narrower than a pixel, and wider ones too if there are still too many. */
    private static void merge(List<List<Bar>> lanes, double pixelMillis, List<String> notes) {
        int before = size(lanes);
        double resolution = Math.max(pixelMillis, 1e-3) / 2;
        do {
            resolution *= 2;
            for (List<Bar> lane : lanes) {
                List<Bar> merged = Bar.merged(lane, resolution);
                lane.clear();
                lane.addAll(merged);
            }
        } while (size(lanes) > MAX_BARS);
        if (size(lanes) < before) {
            notes.add("At this scale, tasks shorter than " + preciseTime(resolution)
                    + " are merged with their neighbors.");
        }
    }

    private static int size(List<List<Bar>> lanes) {
        return lanes.stream().mapToInt(List::size).sum();
    }
}
