import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.grid.*;
import org.gridspace.task.GridCallable;

/** Measures the result cache on two local workers; see cache.sh. Each argument names a measurement. */
public class CacheBench {
    private static final int MILLION = 1_000_000;
    private static final int ROUNDS = 7;

    private static int spin(int value) {
        for (long end = System.nanoTime() + 1_000_000; System.nanoTime() - end < 0; ) {
            Thread.onSpinWait();
        }
        return value;
    }

    private static double seconds(Callable<?> work) throws Exception {
        long start = System.nanoTime();
        work.call();
        return (System.nanoTime() - start) / 1e9;
    }

    private static double slow(Grid grid, JobOptions options, boolean maps) throws Exception {
        try (GridExecutor pool = grid.executor("slow", options)) {
            pool.submit(() -> spin(0)).get();
            Stream<Integer> numbers = IntStream.range(0, 5_000).boxed();
            return seconds(() -> maps
                    ? pool.map(numbers, n -> spin(n)).toList()
                    : pool.submitAll(numbers.<GridCallable<Integer>>map(n -> () -> spin(n))).mapToLong(GridFuture::join).sum());
        }
    }

    private static double strings(Grid grid, JobOptions options) throws Exception {
        return seconds(() -> {
            try (GridExecutor pool = grid.executor("million", options)) {
                return pool.map(IntStream.range(0, MILLION).mapToObj(n -> "item " + n), item -> item + ".").toList();
            }
        });
    }

    public static void main(String[] args) throws Exception {
        JobOptions cached = JobOptions.builder().cache("bench").build();
        try (Grid grid = Grid.local(2)) {
            if (args[0].equals("cost")) {
                for (boolean maps : new boolean[] {true, false}) {
                    slow(grid, cached, maps); // warms up
                    double[] ratios = new double[ROUNDS];
                    for (int i = 0; i < ROUNDS; i++) {
                        ratios[i] = slow(grid, cached, maps) / slow(grid, JobOptions.standard(), maps);
                    }
                    java.util.Arrays.sort(ratios);
                    System.out.printf("time for tasks of 1 ms with the cache, relative to without, by %s: %.2f (%.2f to %.2f)%n",
                            maps ? "map" : "submit", ratios[ROUNDS / 2], ratios[0], ratios[ROUNDS - 1]);
                }
            } else if (args[0].equals("lookup")) {
                JobOptions vouched = JobOptions.builder().cache("vouched", "1").build(); // looks for no files
                strings(grid, cached);
                strings(grid, vouched);
                for (int i = 0; i < 3; i++) {
                    System.out.printf("a million strings, reused: %.2f s; with a data version: %.2f s%n", strings(grid, cached), strings(grid, vouched));
                }
            } else if (args[0].equals("submit")) {
                try (GridExecutor pool = grid.executor("trivial")) {
                    Stream<GridCallable<Integer>> tasks = IntStream.range(0, MILLION).mapToObj(n -> () -> n + 1);
                    System.out.printf("a million trivial tasks by submit: %.1f s%n", seconds(() -> pool.submitAll(tasks).mapToLong(GridFuture::join).sum()));
                }
            } else {
                System.out.printf("a million strings, %s: %.1f s%n", args[0], strings(grid, cached));
            }
        }
    }
}
