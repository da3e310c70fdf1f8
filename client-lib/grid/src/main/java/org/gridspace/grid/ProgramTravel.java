package org.gridspace.grid;

import org.gridspace.grid.state.WorkerPlacement;

/** The ways in which a program's code is shipped to the workers of a grid. */
enum ProgramTravel {
    /** Sends the whole class path through the space's hosts. */
    STORED,
    /** Sends nothing, because tasks run in this process. */
    NEAR,
    /**
     * Lets workers read the class path from the same files as this process. Used for workers that this program started.
     */
    LOCAL;

    WorkerPlacement placement() {
        if (this == NEAR) {
            return WorkerPlacement.IN_PROCESS;
        }
        return this == LOCAL ? WorkerPlacement.LOCAL : WorkerPlacement.STANDING;
    }
}
