package org.gridspace.admin.job;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state of a job at one poll of its space. Times are in milliseconds, and -1 if unknown. Immutable.
 *
 * @param spec the job's entry, or null if it is no longer in the space
 * @param status the master's last report, or null if there is none
 * @param state the state, as in {@link JobSummary#state}
 * @param running the number of leased tasks, or -1 if it is unknown
 * @param isServed whether a worker that has not lost its connection has leased a task or subtask
 * @param stalledMillis how long no task has been running or has ended
 * @param isMasterSilent whether the master has stopped reporting and leaves results in the space
 */
record JobFindings(
        UUID job,
        @Nullable JobSpec spec,
        @Nullable JobStatus status,
        String state,
        long forMillis,
        long overMillis,
        long leftMillis,
        int running,
        boolean isServed,
        long stalledMillis,
        boolean isMasterGone,
        boolean isMasterSilent) {
    boolean isOpen() {
        return state.equals(JobSummary.OPEN);
    }

    /** Returns the number of queued tasks, or -1 if it is unknown. */
    int waiting() {
        return !isOpen() ? 0 : status == null || running < 0 ? -1 : status.unfinished() - running;
    }

    String name() {
        String stated = spec == null ? null : spec.fields().name;
        return stated != null ? JobInspector.shown(stated) : status == null ? "" : status.name();
    }
}
