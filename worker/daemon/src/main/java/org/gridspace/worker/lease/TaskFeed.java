package org.gridspace.worker.lease;

import org.gridspace.worker.timing.TimingDestination;

/** The source of the tasks of one space, as the tasks that it has taken see it. Thread-safe. */
public interface TaskFeed extends TimingDestination {
    TaskLeasePolicy leasePolicy();

    /** Returns the jobs of this space whose tasks this worker runs. */
    ActiveJobRegistry jobs();

    /** Starts or withdraws takes so that their number matches the free capacity of the task queue. */
    void adjust();

    /** Adjusts the number of unanswered commits by {@code more}, which may be negative. */
    void countCommits(int more);

    /** Records how long the space took to confirm a result. */
    void recordRoundTrip(long nanos);
}
