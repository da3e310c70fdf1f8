package org.gridspace.task;

import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A task that another task of the same job has submitted, and may wait for: see {@link JobSpace#submit}. Thread-safe.
 *
 * @param <T> what it returns
 */
public interface Subtask<T extends @Nullable Object> {
    /**
     * What it returned. If nobody has begun to run it, it is run here and now, on this thread: so waiting never needs a free worker, however many
     * tasks wait for subtasks of theirs. If whoever runs it is lost, it is run here, too.
     *
     * @throws ExecutionException if it threw: the cause is what it threw, or a {@link SubtaskFailed} if it couldn't be run to its end or
     *     its exception can't travel
     * @throws JobSpaceException as {@link JobOperations} does; {@link JobSpaceException.Reason#INTERRUPTED} if the thread was interrupted while
     *     another worker ran it: then it may be asked again
     */
    T get() throws ExecutionException;
}
