package org.gridspace.job;

import org.jspecify.annotations.Nullable;

/** A task that its master has granted to one worker. Its {@link #java} is one that nobody else asks for. Null fields make it a template. */
public class GrantedTaskEntry extends LaterTaskEntry {
    /** So much more than its feature version is the {@link #java} of such a task, and of its subtasks. */
    public static final int JAVA = 2 * TaskJava.WITH_PROGRAM;

    private static final long serialVersionUID = 1L;

    /** As {@link OfferEntry#worker}. */
    public @Nullable String to;

    /** A template that matches every such task. */
    public GrantedTaskEntry() {}

    /** That task, or template, for a worker. */
    public static GrantedTaskEntry of(TaskEntry task, @Nullable Integer java, String worker) {
        var granted = new GrantedTaskEntry();
        granted.become(task, java);
        granted.to = worker;
        return granted;
    }
}
