package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Whole lines of a task's output, sent to a master that has requested them ({@link ControlEntry#SEND_OUTPUT}). A
 * long-running task produces several entries; the last enters the space together with the task's result. In a template,
 * null fields match any value.
 */
@Internal
public class OutputEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** The ID of the job. */
    public @Nullable UUID job;
    /** The number of the top-level task that printed the lines, either itself or through a subtask. */
    public @Nullable Integer number;
    /** The ID of the worker that ran the task, as in {@link ResultEntry#worker}. */
    public @Nullable String worker;
    /** The lines. Each ends with a line feed, except possibly the last. */
    public @Nullable String text;
    /**
     * The number of bytes omitted since the task started because it exceeded the worker's output limit; null if none.
     * A negative value marks an entry without text, which reports that the task is slow. Its complement is the position
     * of the element at which the task's batch is, or 0. Masters that do not know such entries ignore them.
     */
    public @Nullable Long leftOut;
    /** True if the top-level task has finished and no more output will follow; otherwise null. */
    public @Nullable Boolean last;

    /** Creates a template that matches all output. */
    public OutputEntry() {}

    /** Returns a template that matches all output of the given job. */
    public static OutputEntry template(UUID job) {
        var template = new OutputEntry();
        template.job = job;
        return template;
    }

    /** Returns a template that matches the output of one task. */
    public static OutputEntry template(UUID job, int number) {
        OutputEntry template = template(job);
        template.number = number;
        return template;
    }
}
