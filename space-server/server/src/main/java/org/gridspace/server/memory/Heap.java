package org.gridspace.server.memory;

/** What a Java heap says about itself. All sizes in bytes. */
public interface Heap {
    /** How much can live in it for long. */
    long capacity();

    /** How much is in it, with whatever nobody needs any more. */
    long used();

    /** How much the last full collection left. */
    long live();

    /** How many full collections there have been. */
    long collections();

    /** Collects everything that nobody needs any more; the process stands still meanwhile. Some processes don't allow that. */
    void collect();

    /** How much time has passed since some moment, in nanoseconds. */
    long nanoTime();
}
