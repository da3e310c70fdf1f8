package org.gridspace.job;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A worker's offer to run a job's tasks, which also names the queue to which the master writes the tasks that it
 * assigns to this worker. The master takes each offer, which replaces the worker's previous one. In a template, null fields match any value.
 */
@Internal
public final class WorkerOfferEntry extends OfferEntry {
    /** The longest time after which a worker repeats an offer, in milliseconds. An offer counts three times as long. */
    public static final long MAX_PAUSE_MILLIS = 10_000;

    /** That time while tasks are assigned to the worker. */
    public static final long BUSY_PAUSE_MILLIS = 1_000;

    private static final long serialVersionUID = 1L;

    /**
     * A random queue name, the same in all offers of one worker to one job. Other workers cannot read offers, so they
     * can neither lease this worker's tasks nor replace its offer.
     */
    public @Nullable String queue;

    /** True if this entry ends the worker's earlier offer; otherwise null. */
    public @Nullable Boolean isWithdrawn;

    /** Whether the job's tasks can neither change files outside their sandbox nor connect to other programs. */
    public @Nullable Boolean isConfined;

    /** Creates a template that matches every offer. */
    public WorkerOfferEntry() {}

    @Override
    public String words() {
        return super.words() + " " + queue;
    }
}
