package org.gridspace.task;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.gridspace.annotation.PublicApi;

/**
 * A reentrant lock shared by all tasks of one job, on whichever workers they run. Processes acquire it in the order in
 * which they request it.
 *
 * <p>The lock is owned by the thread that acquired it. It is released at the latest when the task ends, whether the
 * task completes, fails or is killed. A task that loses the lock loses its access to the grid at the same moment. Its
 * later writes are rejected, so the next owner never sees late changes in the space.
 *
 * <p>Each job has its own namespace of locks, which is separate from the namespaces of other jobs and of
 * {@code Grid.lock}. A master cannot acquire a job lock.
 *
 * <p>All methods throw {@link JobSpaceException} under the same conditions as the methods of {@link JobOperations}.
 * Thread-safe.
 */
@PublicApi
public interface JobLock extends Lock {
    /**
     * Returns the fencing token of the current lock ownership. The token is greater than all tokens issued earlier for
     * any lock of this job. If the lock protects a resource outside the space, that resource can reject former owners
     * by refusing tokens lower than the highest it has seen.
     *
     * @return the fencing token
     * @throws IllegalMonitorStateException if the calling thread does not hold the lock
     */
    long token();

    /**
     * Throws an exception because conditions are not supported. Use {@link JobOperations#read} to wait for an entry
     * instead.
     *
     * @throws UnsupportedOperationException always
     */
    @Override
    Condition newCondition();
}
