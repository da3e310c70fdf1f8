package org.gridspace.task;

import java.util.UUID;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a {@link Subtask} that was submitted by a worker of an early release. In
 * a template, null fields match any value.
 *
 * @deprecated replaced by {@link SubtaskResultEntry}, which also names the top-level task
 */
@Deprecated
@Internal
public final class SubtaskResult extends JobBound {
    private static final long serialVersionUID = 1L;

    /** The subtask's number within the job. */
    public @Nullable Long subtask;
    /** Whether the subtask returned normally. */
    public @Nullable Boolean returned;
    /** The serialized return value or exception, followed by an authentication code if the worker is trusted. */
    public byte @Nullable [] value;
    /** A description of the failure. */
    public @Nullable String message;

    /** Creates a template that matches all subtask results. */
    public SubtaskResult() {}

    /** Returns a template that matches the result of the given subtask. */
    public static SubtaskResult template(UUID job, long subtask) {
        var template = new SubtaskResult();
        template.job = job;
        template.subtask = subtask;
        return template;
    }
}
