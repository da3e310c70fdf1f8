package org.gridspace.job;

import org.gridspace.annotation.Internal;

/** Computes the lease duration of task entries, so that renewing the leases stays cheap for any number of tasks. */
@Internal
public final class TaskLease {
    /**
     * The lease duration per unfinished task, in milliseconds. Renewing each task after half of its lease then takes
     * 500 requests per second.
     */
    public static final long MILLIS_PER_TASK = 4;

    private TaskLease() {}

    /**
     * Returns the lease of a task entry in milliseconds, given the job's lease and the number of its unfinished tasks.
     */
    public static long millis(long jobLeaseMillis, int unfinished) {
        return Math.max(jobLeaseMillis, unfinished * MILLIS_PER_TASK);
    }
}
