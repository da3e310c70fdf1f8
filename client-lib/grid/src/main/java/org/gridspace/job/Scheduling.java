package org.gridspace.job;

import java.time.Duration;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Who is to run a job's tasks, and how often. Immutable.
 *
 * @param priority among the jobs of one owner the higher goes first
 * @param needs what workers have to have
 * @param same whether two results of a quorum agree; null to compare their canonical bytes
 * @param checksAll whether also those with a good record are checked each time
 * @param retries how often a task that has failed is run again
 * @param deadline how long after its submission a task is given up; null for never
 * @param secondCopies whether a slow task is run a second time beside itself
 * @param picksWorkers whether the master picks workers though nothing else makes it
 */
public record Scheduling(
        int priority,
        JobNeeds needs,
        @Nullable BiPredicate<@Nullable Object, @Nullable Object> same,
        boolean checksAll,
        int retries,
        @Nullable Duration deadline,
        boolean secondCopies,
        boolean picksWorkers) {
    /** Whichever worker has time takes the next task. */
    public static final Scheduling STANDARD = new Scheduling(0, JobNeeds.NONE, null, false, 0, null, false, false);

    private static final int MOST_RETRIES = 100;

    /** Checks. */
    public Scheduling {
        if (retries < 0 || retries > MOST_RETRIES) {
            throw new IllegalArgumentException("there are 0 to " + MOST_RETRIES + " retries, not " + retries);
        } else if (deadline != null && (deadline.isNegative() || deadline.isZero())) {
            throw new IllegalArgumentException("a deadline lies ahead, and " + deadline + " doesn't");
        }
    }

    /** Whether the master grants each task to a worker that has offered, and workers don't help themselves. */
    public boolean isGranted() {
        return picksWorkers || secondCopies || retries > 0 || deadline != null || !needs.equals(JobNeeds.NONE);
    }
}
