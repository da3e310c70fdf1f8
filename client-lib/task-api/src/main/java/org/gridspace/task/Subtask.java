package org.gridspace.task;

import java.util.concurrent.ExecutionException;
import org.gridspace.annotation.PublicApi;
import org.jspecify.annotations.Nullable;

/**
 * A handle for the result of a task that another task submitted with {@link JobSpace#submit}. Thread-safe.
 *
 * @param <T> the result type
 */
@PublicApi
public interface Subtask<T extends @Nullable Object> {
    /**
     * Returns the subtask's result, waiting for it if necessary.
     *
     * <p>If no worker has started the subtask, or the worker that was running it is lost, the subtask runs on the
     * calling thread. Waiting therefore never requires a free worker, no matter how many tasks are waiting for
     * subtasks.
     *
     * @throws ExecutionException if the subtask failed. The cause is the exception that it threw, or a
     *     {@link SubtaskFailed} if it could not be run to completion or its exception cannot be serialized
     * @throws JobSpaceException as described in {@link JobOperations}. The reason is
     *     {@link JobSpaceException.Reason#INTERRUPTED} if the thread was interrupted while another worker was running
     *     the subtask; in that case this method may be called again
     */
    T get() throws ExecutionException;
}
