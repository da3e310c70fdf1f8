package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A worker's offer to run the tasks of a job, with its current capacity and performance. Workers write the subclass
 * {@link WorkerOfferEntry}. In a template, null fields match any
 * value.
 */
@Internal
public class OfferEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** The ID of the job. */
    public @Nullable UUID job;

    /** The ID of the worker, as in {@link ResultEntry#worker}. */
    public @Nullable String worker;

    /** The owner of the worker, in the format of {@link Owner#told}. */
    public @Nullable String whose;

    /** In a grid with credentials, the worker's signature of {@link #words}. */
    public byte @Nullable [] attestation;

    /** The latest Java feature version that the worker can use for the job. */
    public @Nullable Integer java;

    /** The number of tasks that the worker runs at a time. */
    public @Nullable Integer slots;

    /**
     * The number of tasks that the worker can currently hold. It exceeds {@link #slots} while some tasks are waiting
     * for other tasks.
     */
    public @Nullable Integer places;

    /** The number of {@link #places} that tasks of other jobs occupy. */
    public @Nullable Integer others;

    /** The recent load of the worker's machine, as a percentage of its cores; may exceed 100. */
    public @Nullable Integer load;

    /** The typical duration of the job's tasks on this worker, in milliseconds; null if it has not run any. */
    public @Nullable Long taskMillis;

    /** Whether the worker has the job's code. */
    public @Nullable Boolean hasCode;

    /** The number of tasks that the worker has lost since it started. */
    public @Nullable Long lost;

    /** Creates a template that matches every offer. */
    public OfferEntry() {}

    /** Returns a template that matches the offers for the given job. */
    public static OfferEntry template(UUID job) {
        var template = new OfferEntry();
        template.job = job;
        return template;
    }

    /** Returns the text that the worker signs. */
    public String words() {
        return "offer " + job + " " + worker;
    }
}
