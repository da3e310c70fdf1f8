package org.gridspace.task;

import java.util.UUID;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The entry that stores the outcome of a {@link Subtask} that ran separately from its parent task. It is written by the
 * worker that ran the subtask. In a template, null fields match any value.
 */
@Internal
public final class SubtaskResultEntry extends JobBound {
    private static final long serialVersionUID = 1L;

    /** The number of the top-level task from which the subtask descends. */
    public @Nullable Integer root;
    /** The subtask's number within the job. */
    public @Nullable Long subtask;
    /** Whether the subtask returned normally. */
    public @Nullable Boolean returned;
    /** The serialized return value or exception, followed by an authentication code if the worker is trusted. */
    public byte @Nullable [] value;
    /** A description of the failure. */
    public @Nullable String message;

    /** Creates a template that matches all subtask results. */
    public SubtaskResultEntry() {}

    /** Returns a template that matches the result of the given subtask. */
    public static SubtaskResultEntry template(UUID job, int root, long subtask) {
        var template = new SubtaskResultEntry();
        template.job = job;
        template.root = root;
        template.subtask = subtask;
        return template;
    }
}
