package org.gridspace.task;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * That a worker has been running a task for a moment: written by that worker, and taken back by it right before the result. So what is left are
 * attempts whose worker was lost, or gave the task back. Gone with the job. Null fields make it a template.
 */
public final class TaskAttempt extends JobBound {
    private static final long serialVersionUID = 1L;

    /** The task's number within the job. */
    public @Nullable Integer task;
    /** Which worker. */
    public @Nullable String worker;

    /** A template that matches every attempt at every task. */
    public TaskAttempt() {}

    /** A template for the attempts at one task. */
    public static TaskAttempt template(UUID job, int task) {
        var template = new TaskAttempt();
        template.job = job;
        template.task = task;
        return template;
    }
}
