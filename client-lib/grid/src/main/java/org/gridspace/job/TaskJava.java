package org.gridspace.job;

/** What {@link LaterTaskEntry#java} says besides a feature version; beside the entry, whose fields stay as they are. */
public final class TaskJava {
    /** Added where the program's class path travels: so no worker takes the task that doesn't know how to get that. */
    public static final int WITH_PROGRAM = 1_000;

    private TaskJava() {}
}
