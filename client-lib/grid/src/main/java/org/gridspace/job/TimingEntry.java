package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The timings of one worker's attempts for one job, for inspection clients. {@link TimingReport} encodes and decodes the
 * content. In a template, null fields match any value.
 */
@Internal
public final class TimingEntry implements Entry {
    /** The maximum size of {@link #data}. */
    public static final int MAX_BYTES = 16 << 10;

    /** The number of a job's entries above which its master removes the oldest. */
    public static final int MAX_PER_JOB = 2_048;

    /** The number of entries in a space above which any master may remove the oldest: 64 MiB if all are full. */
    public static final int MAX_PER_SPACE = 4_096;

    /** The lease in milliseconds. The master renews it until the job has finished. */
    public static final long LEASE_MILLIS = 5_400_000;

    private static final long serialVersionUID = 1L;

    /** The ID of the job. Tasks cannot access this entry, because their scope requires a field named {@code job}. */
    public @Nullable UUID ofJob;

    /** The ID of the worker. A secured space checks that the ID belongs to the member that writes the entry. */
    public @Nullable String worker;

    /** The time of writing by the space's clock, in milliseconds, as the worker has estimated it. */
    public @Nullable Long writtenMillis;

    /** The encoded report. */
    public byte @Nullable [] data;

    /** Creates a template that matches the timings of every job. */
    public TimingEntry() {}

    /** Returns a template that matches the timings of the given job. */
    public static TimingEntry template(UUID job) {
        var template = new TimingEntry();
        template.ofJob = job;
        return template;
    }
}
