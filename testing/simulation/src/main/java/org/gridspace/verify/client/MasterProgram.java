package org.gridspace.verify.client;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.task.GridCallable;

/**
 * A master process: submits tasks and looks at their results until its input ends. Arguments: the tracker, the own address, the space's name. It says READY when the
 * first results are there, and DONE with the number of tasks in the end; if anything is wrong, it ends without.
 */
public final class MasterProgram {
    private static final int TOGETHER = 4;

    private MasterProgram() {}

    /** Runs until its input ends. */
    public static void main(String[] args) throws Exception {
        PrintStream told = System.out;
        System.setOut(System.err);
        long done = 0;
        try (Grid grid = Connecting.to(args[0], args[1], args[2]);
                GridExecutor pool = grid.executor("squares")) {
            while (!isOver()) {
                work(pool, done);
                if (done == 0) {
                    told.println("READY");
                }
                done += TOGETHER;
            }
        }
        told.println("DONE " + done);
        System.exit(0);
    }

    /** Whoever started this process writes nothing, but a byte when it is enough. */
    private static boolean isOver() throws IOException {
        return System.in.available() > 0;
    }

    /** @param pool by the type that every release gives the same methods: this program runs with the library of another one, too */
    private static void work(ExecutorService pool, long from) throws Exception {
        List<Future<Long>> results = new ArrayList<>();
        for (long i = from; i < from + TOGETHER; i++) {
            long number = i;
            GridCallable<Long> square = () -> number * number;
            results.add(pool.submit(square));
        }
        for (int i = 0; i < TOGETHER; i++) {
            long square = results.get(i).get();
            if (square != (from + i) * (from + i)) {
                throw new IllegalStateException("the square of " + (from + i) + " isn't " + square);
            }
        }
    }
}
