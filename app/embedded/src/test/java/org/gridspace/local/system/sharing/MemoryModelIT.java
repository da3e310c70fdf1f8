package org.gridspace.local.system.sharing;

import org.gridspace.grid.Grid;
import org.gridspace.local.memorymodel.Seeds;
import org.gridspace.local.memorymodel.program.Features;
import org.gridspace.local.memorymodel.program.ProgramGenerator;
import org.junit.jupiter.api.Test;

/** Tests that generated programs give the result of threads on the grids that a program can start. */
class MemoryModelIT {
    @Test
    void program_inSandboxes_hasTheResultOfThreads() throws Exception {
        Seeds.check(20, Features.ALL, () -> Grid.local(ProgramGenerator.SLOTS));
    }

    @Test
    void program_onAnInProcessGrid_hasTheResultOfThreads() throws Exception {
        Seeds.check(20, Features.ONE_MASTER, Grid::inProcess);
    }
}
