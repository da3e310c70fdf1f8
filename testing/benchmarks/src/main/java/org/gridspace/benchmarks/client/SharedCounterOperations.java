package org.gridspace.benchmarks.client;

/**
 * The interface of a {@link SharedCounter}, for callers whose bytecode has not been rewritten (woven) for shared
 * objects.
 */
public interface SharedCounterOperations {
    /** Increments the counter. */
    void increment();

    /** Returns the current value. */
    long read();
}
