package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Accompanies a job's {@link StatusEntry} with what only the master knows. {@link JobDetails} encodes and decodes the
 * content. In a template, null fields match any value.
 */
@Internal
public final class JobDetailsEntry implements Entry {
    /** The maximum size of {@link #data}. */
    public static final int MAX_BYTES = 64 << 10;

    /** The number of entries in a space above which any master may remove the oldest. */
    public static final int MAX_PER_SPACE = StatusEntry.MAX_PER_SPACE;

    private static final long serialVersionUID = 1L;

    /** The ID of the job; see {@link TimingEntry#ofJob}. */
    public @Nullable UUID ofJob;

    /** The time of writing by the space's clock, in milliseconds, as the master has estimated it. */
    public @Nullable Long writtenMillis;

    /** The encoded details. */
    public byte @Nullable [] data;

    /** Creates a template that matches the details of every job. */
    public JobDetailsEntry() {}

    /** Returns a template that matches the details of the given job. */
    public static JobDetailsEntry template(UUID job) {
        var template = new JobDetailsEntry();
        template.ofJob = job;
        return template;
    }
}
