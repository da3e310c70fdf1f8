package org.gridspace.cli.system.run;

import java.util.Arrays;
import java.util.stream.LongStream;
import org.gridspace.cli.system.Spin;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;

/** A typical master program, which a test packs into a jar. It sums the results of {@code args[0]} tasks. */
public final class MasterProgram {
    private static final long ROUNDS = 1_000;

    private MasterProgram() {}

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // a standalone program
    public static void main(String[] args) throws Exception {
        int tasks = Integer.parseInt(args[0]);
        try (Grid grid = Grid.connect(System.getProperty("gridspace.uri"));
                GridExecutor pool = grid.executor("sum")) {
            long sum = 0;
            for (var part : pool.invokeAll(LongStream.range(0, tasks)
                    .mapToObj(i -> new Spin(i, ROUNDS))
                    .toList())) {
                sum += part.get();
            }
            System.out.println(Arrays.toString(args) + " sum " + sum);
        }
    }

    static long sum(int tasks) {
        return LongStream.range(0, tasks).map(i -> new Spin(i, ROUNDS).call()).sum();
    }
}
