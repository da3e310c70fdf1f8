package org.gridspace.task;

import java.util.UUID;
import org.gridspace.annotation.PublicApi;
import org.jspecify.annotations.Nullable;

/**
 * The entry that stores the progress that a task reported with {@link JobSpace#progress}. There is one entry per task,
 * and it is removed when the job ends. A master can read it through {@code grid.space()}. In a template, null fields
 * match any value.
 */
@PublicApi
public final class TaskProgress extends JobBound {
    private static final long serialVersionUID = 1L;

    /** The task's number within the job. */
    public @Nullable Integer task;
    /** The completed fraction of the work, from 0 to 1. */
    public @Nullable Double fraction;
    /** A short description supplied by the task. */
    public @Nullable String note;

    /** Creates a template that matches the progress of all tasks of all jobs. */
    public TaskProgress() {}

    /** Returns a template that matches the progress of the given task. */
    public static TaskProgress template(UUID job, int task) {
        var template = new TaskProgress();
        template.job = job;
        template.task = task;
        return template;
    }
}
