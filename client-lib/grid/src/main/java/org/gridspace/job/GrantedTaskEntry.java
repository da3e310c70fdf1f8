package org.gridspace.job;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A task that its master has assigned to one worker. Its {@link #java} value is in a range that workers never use when
 * they pull tasks. In a template, null fields match any value.
 *
 * @deprecated Only early releases use this class; see {@link QueuedTaskEntry}.
 */
@Deprecated
@Internal
public class GrantedTaskEntry extends LaterTaskEntry {
    /**
     * The offset that is added to the feature version in the {@link #java} field of an assigned task and its subtasks.
     */
    public static final int JAVA = 2 * TaskJava.WITH_PROGRAM;

    private static final long serialVersionUID = 1L;

    /** The ID of the worker to which the task is assigned, as in {@link OfferEntry#worker}. */
    public @Nullable String to;

    /** Creates a template that matches every assigned task. */
    public GrantedTaskEntry() {}

    /** Returns a copy of a task or template that is assigned to the given worker. */
    public static GrantedTaskEntry of(TaskEntry task, @Nullable Integer java, String worker) {
        var granted = new GrantedTaskEntry();
        granted.become(task, java);
        granted.to = worker;
        return granted;
    }
}
