package org.gridspace.job;

import org.gridspace.annotation.Internal;

/**
 * Defines the offset that is added to the Java version in {@link LaterTaskEntry#java} to mark a task that uses the
 * program's class path. The offset is declared in this separate class so that the fields of the entry class stay
 * unchanged.
 *
 * @deprecated Only early releases use this class; see {@link QueuedTaskEntry}.
 */
@Deprecated
@Internal
public final class TaskJava {
    /**
     * The offset for a task that uses the program's class path. It prevents workers that cannot fetch a class path from
     * taking the task.
     */
    public static final int WITH_PROGRAM = 1_000;

    private TaskJava() {}
}
