package org.gridspace.task;

import java.util.UUID;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * An entry which shows that a worker is running a task. The worker writes it after the task has run for a short time,
 * and removes it just before writing the result. An entry that is left over therefore marks an attempt whose worker was
 * lost or returned the task unfinished. The entry is removed when the job ends. In a template, null fields match any
 * value.
 */
@Internal
public final class TaskAttempt extends JobBound {
    private static final long serialVersionUID = 1L;

    /** The task's number within the job. */
    public @Nullable Integer task;
    /** The worker that ran the attempt. */
    public @Nullable String worker;

    /** Creates a template that matches all attempts of all tasks. */
    public TaskAttempt() {}

    /** Returns a template that matches all attempts of the given task. */
    public static TaskAttempt template(UUID job, int task) {
        var template = new TaskAttempt();
        template.job = job;
        template.task = task;
        return template;
    }
}
