package org.gridspace.benchmarks.grid;

import java.io.IOException;

/**
 * Starts the processes of one of the systems that the task benchmarks compare, such as Gridspace or Ray. Confined to
 * one thread.
 */
interface Contestant {
    /** Starts the services of a grid with two workers, and returns the grid's address once they are ready. */
    String startGrid(Session session) throws IOException, InterruptedException;

    /** Returns the command for a program on the grid at {@code address}. Each program is new code to the grid. */
    Command program(Session session, String address) throws IOException;

    /** Returns whether {@link #standalone} is supported. */
    default boolean hasStandalone() {
        return false;
    }

    /** Returns the command for a program that starts its own grid. */
    default Command standalone(Session session) throws IOException {
        throw new UnsupportedOperationException("a program of this system cannot start its own grid");
    }
}
