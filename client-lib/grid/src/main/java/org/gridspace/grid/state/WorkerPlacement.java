package org.gridspace.grid.state;

/** The place where a grid's workers run, which determines how they get the program's code. */
public enum WorkerPlacement {
    /** Tasks run in this process, so no code is sent. */
    IN_PROCESS,
    /** The program has started its workers on this machine, and they read its class path from the same files. */
    LOCAL,
    /** The program has launched its workers on other machines, and its class path goes through the space's host. */
    LAUNCHED,
    /** The workers belong to a standing grid, and the class path goes through the space's hosts. */
    STANDING;

    /** Returns whether all workers were started for the program, and serve nobody else. */
    public boolean hasOwnWorkers() {
        return this == LOCAL || this == LAUNCHED;
    }
}
