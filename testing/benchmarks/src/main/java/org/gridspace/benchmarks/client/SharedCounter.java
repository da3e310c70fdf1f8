package org.gridspace.benchmarks.client;

import org.gridspace.task.SharedObject;
import org.gridspace.task.sync.GridReadWriteLock;

/**
 * A shared counter, written like an ordinary thread-safe counter. {@link SharedRootObject} loads this class with its
 * bytecode rewritten (woven), so that all processes share its fields.
 */
public final class SharedCounter extends SharedObject implements SharedCounterOperations {
    private static final long serialVersionUID = 1L;

    private final GridReadWriteLock lock = new GridReadWriteLock();
    private long number;

    @Override
    public synchronized void increment() {
        number++;
    }

    @Override
    public void incrementUnderLock() {
        lock.writeLock().lock();
        try {
            number++;
        } finally {
            lock.writeLock().unlock();
        }
    }

    @Override
    public synchronized long read() {
        return number;
    }
}
