package org.gridspace.benchmarks.client;

/**
 * The interface of a {@link SharedCounter}, for callers whose bytecode has not been rewritten (woven) for shared
 * objects.
 */
public interface SharedCounterOperations {
    /** Increments the counter. */
    void increment();

    /** Increments the counter under a lock instead of the monitor. */
    void incrementUnderLock();

    /** Returns the current value. */
    long read();
}
