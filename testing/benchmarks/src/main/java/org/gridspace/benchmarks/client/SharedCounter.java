package org.gridspace.benchmarks.client;

import org.gridspace.task.SharedObject;

/**
 * A shared counter, written like an ordinary thread-safe counter. {@link SharedRootObject} loads this class with its
 * bytecode rewritten (woven), so that all processes share its fields.
 */
public final class SharedCounter extends SharedObject implements SharedCounterOperations {
    private static final long serialVersionUID = 1L;

    private long number;

    @Override
    public synchronized void increment() {
        number++;
    }

    @Override
    public synchronized long read() {
        return number;
    }
}
