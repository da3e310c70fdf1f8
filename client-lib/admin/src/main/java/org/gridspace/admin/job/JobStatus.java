package org.gridspace.admin.job;

import java.util.Objects;
import java.util.function.ToLongFunction;
import org.gridspace.admin.field.RowFields;
import org.gridspace.admin.timeline.WorkCounts;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.StatusEntry;
import org.jspecify.annotations.Nullable;

/**
 * A master's {@linkplain StatusEntry report} on its job, with values in their valid ranges. Immutable.
 *
 * @param client the name of the master's sessions, not sanitized; empty if unknown
 * @param sinceMillis when the job started, by the master's clock; -1 if unknown
 * @param endMillis when the job ended, by the master's clock; -1 if it is open
 * @param writtenMillis when the report was written, in space time; 0 if unknown
 * @param elements null if the job has reported no mapping
 */
record JobStatus(
        String name,
        String client,
        long sinceMillis,
        long endMillis,
        boolean isOver,
        int submitted,
        int returned,
        int failed,
        int cancelled,
        int java,
        long writtenMillis,
        @Nullable WorkCounts elements) {
    /** Sums over all jobs of a space cannot overflow. */
    private static final long MAX_COUNT = 1L << 50;

    /** @param elements the job's {@link org.gridspace.job.ElementCountEntry}, if it has one */
    static JobStatus of(RowFields entry, @Nullable RowFields elements) {
        return new JobStatus(
                JobInspector.shown(Objects.requireNonNullElse(entry.text("name"), "")),
                entry.isCutOff("client") ? "" : Objects.requireNonNullElse(entry.text("client"), ""),
                Math.max(-1, Objects.requireNonNullElse(entry.number("sinceMillis"), -1L)),
                Math.max(-1, Objects.requireNonNullElse(entry.number("endMillis"), -1L)),
                entry.isTrue("over"),
                entry.count("submitted"),
                entry.count("returned"),
                entry.count("failed"),
                entry.count("cancelled"),
                Math.max(QueuedTaskEntry.OLDEST_JAVA, entry.count("java")),
                entry.row().writtenMillis(),
                elements == null ? null : countsOf(elements));
    }

    private static WorkCounts countsOf(RowFields entry) {
        ToLongFunction<String> count =
                field -> Math.max(0, Math.min(MAX_COUNT, Objects.requireNonNullElse(entry.number(field), 0L)));
        long total = count.applyAsLong("total");
        return new WorkCounts(
                count.applyAsLong("tasks") == 0 ? WorkCounts.ELEMENTS : WorkCounts.BOTH,
                total,
                entry.isTrue("totalKnown") && total < MAX_COUNT,
                count.applyAsLong("returned"),
                count.applyAsLong("failed"),
                count.applyAsLong("cancelled"),
                count.applyAsLong("unsentBatches"));
    }

    /** Returns the job's progress in elements if it has mappings, and otherwise in tasks. */
    WorkCounts work() {
        return elements != null
                ? elements
                : new WorkCounts(WorkCounts.TASKS, submitted, true, returned, failed, cancelled, 0);
    }

    /** Returns the number of tasks that have ended in any way. */
    int ended() {
        return (int) Math.min(submitted, (long) returned + failed + cancelled);
    }

    int unfinished() {
        return submitted - ended();
    }
}
