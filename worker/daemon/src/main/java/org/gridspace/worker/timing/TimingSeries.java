package org.gridspace.worker.timing;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.gridspace.job.TaskTiming;
import org.gridspace.job.TimingEntry;
import org.gridspace.job.TimingReport;
import org.gridspace.worker.result.FaultReporter;

/**
 * Packs a worker's timings for one job into a series of {@link TimingReport reports}. A report repeats the timings of
 * the previous one until there are {@value #FULL}, so that a slow job does not fill the space with small entries. Not
 * thread-safe.
 */
final class TimingSeries {
    /** The number of finished attempts from which a report stays in the space. */
    static final int FULL = 100;

    private static final int MAX_RUNNING = 256;

    private final UUID job;
    private final String worker;
    private final int slots;
    private final int series;
    private int sequence;
    private long next;
    private long dropped;
    private boolean hasGap; // whether timings after those of the entry that is being written were dropped
    private List<TaskTiming> tail = List.of(); // the timings of the last entry, if it is to be replaced
    private List<TaskTiming> packed = List.of(); // the timings of the entry that is being written

    TimingSeries(UUID job, String worker, int slots, int series) {
        this.job = job;
        this.worker = worker;
        this.slots = slots;
        this.series = series;
    }

    /**
     * Returns the next entry. Timings that do not fit are dropped. The caller must then call {@link #onWritten} or
     * {@link #onRefused}.
     *
     * @param running the running attempts, oldest first
     */
    TimingEntry pack(List<TaskTiming> finished, List<TaskTiming> running, long nowMillis, boolean isStopping) {
        long first = next - tail.size();
        next += finished.size();
        List<TaskTiming> all = new ArrayList<>(tail);
        all.addAll(finished);
        List<TaskTiming> listed = running.subList(0, Math.min(MAX_RUNNING, running.size()));
        sequence++;
        hasGap = false;
        while (true) {
            TimingEntry entry = new TimingReport(
                            job,
                            worker,
                            FaultReporter.MACHINE,
                            slots,
                            series,
                            sequence - 1,
                            nowMillis,
                            isStopping,
                            dropped,
                            first,
                            all,
                            listed)
                    .toEntry();
            if (Objects.requireNonNull(entry.data).length <= TimingEntry.MAX_BYTES) {
                packed = all;
                return entry;
            } else if (all.size() > tail.size()) {
                int kept = Math.max(tail.size(), all.size() * 7 / 8);
                dropped += attemptsIn(all.subList(kept, all.size()));
                all = List.copyOf(all.subList(0, kept));
                hasGap = true;
            } else {
                listed = listed.subList(0, listed.size() / 2);
            }
        }
    }

    private static long attemptsIn(List<TaskTiming> timings) {
        return timings.stream().mapToLong(each -> Math.max(1, each.attempts())).sum();
    }

    /** Records that the space has the last entry, and returns whether the next entry will replace it. */
    boolean onWritten() {
        boolean isOpen = !hasGap && packed.size() < FULL;
        tail = isOpen ? packed : List.of();
        packed = List.of();
        return isOpen;
    }

    /** Records that the last entry was not written, and returns whether the next one will replace the one before. */
    boolean onRefused() {
        boolean isOpen = !hasGap && packed.size() == tail.size();
        dropped += attemptsIn(packed.subList(tail.size(), packed.size()));
        tail = isOpen ? tail : List.of();
        packed = List.of();
        return isOpen;
    }
}
