package org.gridspace.local.programs;

import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;

/** Prints whether a task is isolated, first on {@code Grid.local} and then on {@code Grid.inProcess}. */
public final class Isolation {
    private Isolation() {}

    public static void main(String[] args) throws Exception {
        print(Grid.local(1));
        print(Grid.inProcess());
    }

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads the output
    private static void print(Grid grid) throws Exception {
        try (grid;
                GridExecutor pool = grid.executor("isolation")) {
            System.out.println(pool.submit(() -> "isolated " + !Files.exists(Path.of("/proc/self/status")))
                    .get());
        }
    }
}
