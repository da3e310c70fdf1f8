package org.gridspace.cli.system.console;

import java.util.stream.IntStream;
import org.gridspace.cli.system.Talk;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;

/** Occupies every slot of the grid at {@code args[0]} until it is killed, and prints the ID of its job. */
public final class GreedyProgram {
    private static final int TASKS = 10;

    private GreedyProgram() {}

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // a standalone program
    public static void main(String[] args) throws Exception {
        try (Grid grid = Grid.connect(args[0]);
                GridExecutor pool = grid.executor("greedy")) {
            System.out.println("READY " + pool.jobId());
            pool.invokeAll(IntStream.range(0, TASKS).mapToObj(Talk::new).toList());
        }
    }
}
