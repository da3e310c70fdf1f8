package org.gridspace.worker;

import org.gridspace.task.GridCallable;
import org.gridspace.task.JobSpace;

/** Tasks of a program that is compiled for a later Java: a test marks this class as one of that. */
final class LaterTasks {
    private LaterTasks() {}

    /** Says which Java it runs on, and what a subtask says of that. */
    static GridCallable<String> runtime() {
        return () -> {
            GridCallable<Integer> part = () -> Runtime.version().feature();
            return Runtime.version().feature() + " "
                    + JobSpace.current().submit(part).get();
        };
    }
}
