package org.gridspace.task;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What came of a {@link Subtask} that another worker ran than its parent's; written by that worker. Null fields make it a template. */
public final class SubtaskResult extends JobBound {
    private static final long serialVersionUID = 1L;

    /** The subtask's number within the job. */
    public @Nullable Long subtask;
    /** Whether it returned a value. */
    public @Nullable Boolean returned;
    /** The value, or what it threw if that can travel, in Java serialization. */
    public byte @Nullable [] value;
    /** What went wrong, in words. */
    public @Nullable String message;

    /** A template that matches every result. */
    public SubtaskResult() {}

    /** A template for one subtask's result. */
    public static SubtaskResult template(UUID job, long subtask) {
        var template = new SubtaskResult();
        template.job = job;
        template.subtask = subtask;
        return template;
    }
}
