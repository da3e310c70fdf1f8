package org.gridspace.task;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A state that a task kept, should it have to be run again: written by {@link JobSpace#checkpoint}, one a task, gone with the job.
 * Null fields make it a template.
 */
public final class TaskCheckpoint extends JobBound {
    private static final long serialVersionUID = 1L;

    /** Most bytes of a state. */
    public static final int MAX_BYTES = 7 << 20;

    /** The task's number within the job. */
    public @Nullable Integer task;
    /** The state in Java serialization: a stranger's bytes to everybody but the job's own code. */
    public byte @Nullable [] state;

    /** A template that matches every state of every job. */
    public TaskCheckpoint() {}

    /** A template for one task's state. */
    public static TaskCheckpoint template(UUID job, int task) {
        var template = new TaskCheckpoint();
        template.job = job;
        template.task = task;
        return template;
    }
}
