package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The status of a job, for inspection clients. The master writes it shortly after the job has started, whenever the
 * status changes, and when the job finishes. The final entry stays in the space for some time. In a template, null
 * fields match any value.
 */
@Internal
public class StatusEntry implements Entry {
    /** The number of status entries in a space above which any master may remove those of the oldest finished jobs. */
    public static final int MAX_PER_SPACE = 2_000;

    /** The age in milliseconds from which a job has a status. */
    public static final long MIN_JOB_MILLIS = 250;

    private static final long serialVersionUID = 1L;

    /** The ID of the job. */
    public @Nullable UUID job;
    /** The display name of the job, as in {@link JobEntry#name}. */
    public @Nullable String name;
    /**
     * The program, process and machine that submitted the job, as returned by
     * {@link org.gridspace.client.SpaceQueries#ownName}.
     */
    public @Nullable String client;
    /** The time at which the first task was submitted, in milliseconds since the epoch by the master's clock. */
    public @Nullable Long sinceMillis;
    /** The number of submitted tasks. */
    public @Nullable Integer submitted;
    /** The number of tasks that returned normally. */
    public @Nullable Integer returned;
    /** The number of tasks that threw an exception, died, were rejected or were lost. */
    public @Nullable Integer failed;
    /** The number of tasks that were cancelled or withdrawn. */
    public @Nullable Integer cancelled;
    /**
     * The latest Java feature version that any task requires, or null if the baseline version of all workers is
     * sufficient.
     */
    public @Nullable Integer java;
    /**
     * The time at which the job finished, in milliseconds since the epoch by the master's clock; null while the job is
     * running.
     */
    public @Nullable Long endMillis;
    /** True if the job has finished; otherwise null. */
    public @Nullable Boolean over;

    /** Creates a template that matches the status of every job. */
    public StatusEntry() {}

    /** Returns a template that matches the status of the given job. */
    public static StatusEntry template(UUID job) {
        var template = new StatusEntry();
        template.job = job;
        return template;
    }

    /** Returns a template that matches the status of every finished job. */
    public static StatusEntry ended() {
        var template = new StatusEntry();
        template.over = true;
        return template;
    }
}
