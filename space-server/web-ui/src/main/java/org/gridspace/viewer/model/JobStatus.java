package org.gridspace.viewer.model;

import java.util.Objects;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.StatusEntry;

/**
 * A master's {@linkplain StatusEntry report} on its job, with values in their valid ranges. Immutable.
 *
 * @param client the name of the master's sessions, not sanitized; empty if unknown
 * @param sinceMillis when the job started, by the master's clock; -1 if unknown
 * @param endMillis when the job ended, by the master's clock; -1 if it is open
 * @param writtenMillis when the report was written, in space time; 0 if unknown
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
        long writtenMillis) {
    static JobStatus of(RowFields entry) {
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
                entry.row().writtenMillis());
    }

    /** Returns the number of tasks that have ended in any way. */
    int ended() {
        return (int) Math.min(submitted, (long) returned + failed + cancelled);
    }

    int unfinished() {
        return submitted - ended();
    }
}
