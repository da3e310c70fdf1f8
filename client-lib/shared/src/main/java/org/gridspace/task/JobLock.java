package org.gridspace.task;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * A lock among all tasks of one job, wherever they run: reentrant, and first come first served among processes. It belongs to the
 * thread that locked it, and ends with its task at the latest, by whatever way that ends. A task that has lost it has lost its whole
 * way to the grid in the same moment: whatever it still writes is refused, so the next holder meets no late changes in the space.
 *
 * <p>The jobs' locks are kept apart from one another and from those of {@code Grid.lock}: a master can't hold one. All methods
 * throw {@link JobSpaceException} as those of {@link JobOperations} do. Thread-safe.
 */
public interface JobLock extends Lock {
    /**
     * A number greater than that of every hold of this job's locks before: for whoever keeps what the lock is about outside of the
     * space, and refuses numbers below the highest that was seen.
     *
     * @throws IllegalMonitorStateException if the calling thread doesn't hold the lock
     */
    long token();

    /**
     * Not supported: wait for an entry by {@link JobOperations#read} instead.
     *
     * @throws UnsupportedOperationException always
     */
    @Override
    Condition newCondition();
}
