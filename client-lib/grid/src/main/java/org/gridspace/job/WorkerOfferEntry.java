package org.gridspace.job;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A worker's offer to run a job's tasks, which also names the queue to which the master writes the tasks that it
 * assigns to this worker. In a template, null fields match any value.
 */
@Internal
public final class WorkerOfferEntry extends OfferEntry {
    private static final long serialVersionUID = 1L;

    /**
     * A random queue name, the same in all offers of one worker to one job. Other workers cannot read offers, so they
     * can neither lease this worker's tasks nor replace its offer.
     */
    public @Nullable String queue;

    /** Creates a template that matches every offer. */
    public WorkerOfferEntry() {}

    @Override
    public String words() {
        return super.words() + " " + queue;
    }
}
