package org.gridspace.worker.system.sandbox;

import org.gridspace.task.GridCallable;
import org.gridspace.task.JobSpace;

/**
 * Tasks of a program that is compiled for a newer Java. A test simulates that by patching this class file's version.
 */
final class LaterTasks {
    private LaterTasks() {}

    /** Returns the Java versions on which the task and one of its subtasks run. */
    static GridCallable<String> runtime() {
        return () -> {
            GridCallable<Integer> part = () -> Runtime.version().feature();
            return Runtime.version().feature() + " "
                    + JobSpace.current().submit(part).get();
        };
    }
}
