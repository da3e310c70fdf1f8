package org.gridspace.task;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * How far a task says it is: written by {@link JobSpace#progress}, one a task, gone with the job. A master reads it by {@code
 * grid.space()}. Null fields make it a template.
 */
public final class TaskProgress extends JobBound {
    private static final long serialVersionUID = 1L;

    /** The task's number within the job. */
    public @Nullable Integer task;
    /** From 0 to 1. */
    public @Nullable Double fraction;
    /** A few words of the task's. */
    public @Nullable String note;

    /** A template that matches what every task of every job says. */
    public TaskProgress() {}

    /** A template for one task's progress. */
    public static TaskProgress template(UUID job, int task) {
        var template = new TaskProgress();
        template.job = job;
        template.task = task;
        return template;
    }
}
