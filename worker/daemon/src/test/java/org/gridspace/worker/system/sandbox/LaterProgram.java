package org.gridspace.worker.system.sandbox;

import java.io.PrintStream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;

/**
 * A master program that prints the result of its only task. Tests start it on different Java versions. The argument is
 * the grid's address.
 */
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
