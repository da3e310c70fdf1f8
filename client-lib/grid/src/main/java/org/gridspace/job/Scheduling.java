package org.gridspace.job;

import java.time.Duration;
import java.util.function.BiPredicate;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The scheduling options of a job: which workers run its tasks, and how many times. Immutable.
 *
 * @param priority the priority among the jobs of the same owner; higher values go first
 * @param needs the requirements that workers must meet
 * @param same tests whether two results agree under a quorum; null to compare all of their contents
 * @param checksAll whether a quorum checks every result, even from owners with a good record
 * @param retries how many times a failed task is run again, from 0 to 100
 * @param deadline the time after submission at which an unfinished task fails; null for no deadline
 * @param secondCopies whether slow tasks get a speculative second attempt
 * @param picksWorkers whether the master assigns tasks to workers even if no other option requires it
 * @param isIdempotent whether a task may run again after it has changed shared state
 */
@Internal
public record Scheduling(
        int priority,
        JobNeeds needs,
        @Nullable BiPredicate<@Nullable Object, @Nullable Object> same,
        boolean checksAll,
        int retries,
        @Nullable Duration deadline,
        boolean secondCopies,
        boolean picksWorkers,
        boolean isIdempotent) {
    /** The default scheduling, in which any free worker takes the next task. */
    public static final Scheduling STANDARD =
            new Scheduling(0, JobNeeds.NONE, null, false, 0, null, false, false, false);

    private static final int MAX_RETRIES = 100;

    /**
     * Validates the options.
     *
     * @throws IllegalArgumentException if {@code retries} is out of range or {@code deadline} is not positive
     */
    public Scheduling {
        if (retries < 0 || retries > MAX_RETRIES) {
            throw new IllegalArgumentException(
                    "the number of retries must be from 0 to " + MAX_RETRIES + ", but was " + retries);
        } else if (deadline != null && (deadline.isNegative() || deadline.isZero())) {
            throw new IllegalArgumentException("the deadline must be positive, but was " + deadline);
        }
    }

    /**
     * Returns whether the master assigns each task to a worker that has made an offer, rather than workers pulling
     * tasks from the queue.
     */
    public boolean isGranted() {
        return picksWorkers || secondCopies || !needs.equals(JobNeeds.NONE);
    }
}
