package org.gridspace.worker;

import java.io.PrintStream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;

/** A master program on whatever Java it is started with: prints what its only task returns. The argument is the grid's address. */
public final class LaterProgram {
    private LaterProgram() {}

    public static void main(String[] args) throws Exception {
        PrintStream out = System.out;
        try (Grid grid = Grid.connect(args[0]);
                GridExecutor pool = grid.executor("later")) {
            out.println(pool.submit(LaterTasks.runtime()).get());
        }
    }
}
