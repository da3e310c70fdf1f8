package org.gridspace.cli.system.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Scanner;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;

/**
 * Runs one job with many rounds, and fails if a result is wrong. The arguments are the URI of the space and the
 * {@link Loop}. Wherever {@link LoopsIT} measures, the program prints a name and a number, and waits for a line.
 */
final class LoopProgram {
    static final int WARM_ROUNDS = 50;
    static final int ROUNDS = 1_000;
    static final int LARGE_ROUNDS = 30;
    static final long LARGE_BYTES = 8_000_000;

    private final Scanner input = new Scanner(System.in, UTF_8);

    /** A loop of small broadcasts, and the ways to send a new large value in each round. */
    enum Loop {
        SMALL,
        RELEASED,
        DROPPED,
        DROPPED_IN_FACTORY,
        CAPTURED
    }

    private LoopProgram() {}

    public static void main(String[] args) throws URISyntaxException {
        System.setProperty("java.class.path", locationOf(LoopProgram.class).toString());
        var program = new LoopProgram();
        Loop loop = Loop.valueOf(args[1]);
        try (Grid grid = Grid.connect(args[0])) {
            try (GridExecutor pool = grid.executor("loop")) {
                if (loop == Loop.SMALL) {
                    program.sendSmallValues(pool);
                } else {
                    program.sendLargeValues(pool, loop);
                }
            }
            program.pause("closed", 0);
        }
    }

    private static Path locationOf(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private void sendSmallValues(GridExecutor pool) {
        for (int round = 1; round <= ROUNDS; round++) {
            // Equal values would share a file, so these all differ.
            send(pool, Loop.RELEASED, new SplittableRandom(round).doubles(1_000).toArray());
            if (round == WARM_ROUNDS || round == ROUNDS) {
                pause("round " + round, pool.submit(() -> liveHeapBytes()).join());
            }
        }
    }

    private void sendLargeValues(GridExecutor pool, Loop loop) {
        var random = new SplittableRandom(loop.ordinal());
        pause("started", pool.submit(() -> 0).join()); // the worker now has the class path
        for (int round = 0; round < LARGE_ROUNDS; round++) {
            send(pool, loop, random.doubles(LARGE_BYTES / Double.BYTES).toArray());
        }
    }

    private static void send(GridExecutor pool, Loop loop, double[] weights) {
        Supplier<double[]> current = loop == Loop.CAPTURED ? () -> weights : pool.broadcast(weights);
        Supplier<double[]> used =
                loop == Loop.DROPPED_IN_FACTORY ? pool.perProcess(() -> Arrays.copyOf(current.get(), 2)) : current;
        List<Double> read = pool.map(List.of(0, 1), i -> used.get()[i]).toList();
        if (!read.equals(List.of(weights[0], weights[1]))) {
            throw new IllegalStateException("a task has read other weights");
        }
        if (loop == Loop.RELEASED) {
            pool.release(current);
        }
    }

    private static long liveHeapBytes() {
        Runtime runtime = Runtime.getRuntime();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            System.gc(); // the serial collector compacts the whole heap only every fourth time
            least = Math.min(least, runtime.totalMemory() - runtime.freeMemory());
        }
        return least;
    }

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads the output
    private void pause(String name, long number) {
        System.out.println(name + " " + number);
        input.nextLine();
    }
}
