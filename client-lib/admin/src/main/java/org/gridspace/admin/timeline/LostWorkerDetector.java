package org.gridspace.admin.timeline;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.job.TaskTiming;
import org.gridspace.job.TimingReport;

/** Finds the workers that owe a report because their latest report lists running attempts. Stateless. */
final class LostWorkerDetector {
    /** The silence after which a worker is overdue in any case. */
    static final long SILENCE_MILLIS = 3 * TimingReport.REFRESH_MILLIS;

    /** The time within which a live worker reports that it has given a task back. */
    static final long GRACE_MILLIS = 3_000;

    /** A task entry in the queue. Retries and speculative attempts are other entries. */
    private record QueueEntry(int task, long queuedMillis) {}

    private LostWorkerDetector() {}

    /**
     * Returns the workers that are not yet marked as lost, and that have either been silent for long or let another
     * worker take over one of their tasks. The latter are marked as taken over.
     */
    static Set<WorkerTimeline> overdue(JobTimeline timeline) {
        Set<WorkerTimeline> overdue = new LinkedHashSet<>();
        Map<QueueEntry, WorkerTimeline> held = new HashMap<>();
        for (WorkerTimeline worker : timeline.workers()) {
            long silence = timeline.nowMillis() - worker.writtenMillis();
            if (worker.isLost || worker.running.isEmpty() || silence < GRACE_MILLIS) {
                continue;
            }
            if (silence >= SILENCE_MILLIS) {
                overdue.add(worker);
            }
            for (TaskTiming timing : worker.running.values()) {
                held.put(
                        new QueueEntry(
                                timing.task(), timeline.bar(worker, timing).queuedMillis()),
                        worker);
            }
        }
        for (WorkerTimeline other : held.isEmpty() ? List.<WorkerTimeline>of() : timeline.workers()) {
            for (int slot : other.lanes.keySet()) {
                for (Bar bar : timeline.bars(other, slot, false)) {
                    WorkerTimeline holder = held.get(new QueueEntry(bar.task(), bar.queuedMillis()));
                    if (holder != null && !holder.id.equals(other.id) && isTakeover(timeline, holder, bar)) {
                        holder.isTakenOver = true;
                        overdue.add(holder);
                    }
                }
            }
        }
        return overdue;
    }

    private static boolean isTakeover(JobTimeline timeline, WorkerTimeline holder, Bar bar) {
        return bar.queuedMillis() >= 0
                && bar.start() >= timeline.position(holder.writtenMillis())
                && bar.start() + GRACE_MILLIS <= timeline.position(timeline.nowMillis());
    }
}
