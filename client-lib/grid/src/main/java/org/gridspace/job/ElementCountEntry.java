package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Accompanies the {@link StatusEntry} of a job that has mappings, whose tasks say little about its progress. The counts
 * cover the elements of all mappings so far, and each task that is not a batch. In a template, null fields match any
 * value.
 */
@Internal
public final class ElementCountEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** The ID of the job; see {@link TimingEntry#ofJob}. */
    public @Nullable UUID ofJob;

    /** The number of all elements, or of those read so far unless {@link #totalKnown} is true. */
    public @Nullable Long total;

    /** Whether the sizes of all sources are known. */
    public @Nullable Boolean totalKnown;

    /** The number of elements with a result. */
    public @Nullable Long returned;

    /** The number of elements that have failed and are not retried. */
    public @Nullable Long failed;

    /** The number of elements whose mapping has ended without them. */
    public @Nullable Long cancelled;

    /** The number of tasks that {@link #total} includes. */
    public @Nullable Long tasks;

    /** An estimate of the number of batches that have yet to be submitted. */
    public @Nullable Long unsentBatches;

    /** Creates a template that matches the counts of every job. */
    public ElementCountEntry() {}
}
