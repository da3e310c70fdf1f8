package org.gridspace.task;

import java.util.UUID;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The entry that stores a task's checkpoint: the state that the task saved with {@link JobSpace#checkpoint} for use if
 * it runs again. There is one entry per task and owner, which lasts as long as the task. In a template, null fields match any
 * value.
 */
@Internal
public final class TaskCheckpoint extends JobBound {
    private static final long serialVersionUID = 1L;

    /** The maximum size of a serialized state, in bytes. */
    public static final int MAX_BYTES = 7 << 20;

    /** The {@link #owner} of a checkpoint from which any worker may continue. */
    public static final String SHARED = "";

    /** Under a quorum, the key of the only owner whose workers may use this checkpoint; otherwise {@link #SHARED}. */
    public @Nullable String owner;

    /** The task's number within the job. */
    public @Nullable Integer task;
    /** The Java serialization of the state. All code other than the job's own must treat these bytes as untrusted. */
    public byte @Nullable [] state;

    /** Creates a template that matches all checkpoints of all jobs. */
    public TaskCheckpoint() {}

    /** Returns a template that matches the shared checkpoint of the given task. */
    public static TaskCheckpoint template(UUID job, int task) {
        return template(job, task, SHARED);
    }

    /** Returns a template that matches one owner's checkpoint of the given task. */
    public static TaskCheckpoint template(UUID job, int task, String owner) {
        var template = new TaskCheckpoint();
        template.job = job;
        template.task = task;
        template.owner = owner;
        return template;
    }
}
