package org.gridspace.benchmarks.client;

/** How code that isn't woven uses a {@link Tally}. */
public interface Tallying {
    /** Adds one. */
    void up();

    /** The number. */
    long read();
}
