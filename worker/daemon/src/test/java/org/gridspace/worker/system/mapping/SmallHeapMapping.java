package org.gridspace.worker.system.mapping;

import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.worker.Tasks;
import org.gridspace.worker.TestGrid;

/**
 * A master that streams ten million results and compares them with a sequential stream. The elements and the results
 * take 80 MB each even as primitives, which is more than any heap of its grid. It then passes more than a heap of tasks
 * through {@code submitAll}. The space runs in the master's process.
 */
@SuppressWarnings("checkstyle:RegexpSinglelineJava") // reports to the test
final class SmallHeapMapping {
    static final long COUNT = 10_000_000;
    static final int TASKS = 300_000;
    static final int TASK_CHARACTERS = 250;
    static final String HEAP = "64m";
    static final List<String> JVM_OPTIONS = List.of("-Xmx" + HEAP, "-XX:+ExitOnOutOfMemoryError");
    static final String NEW_PROCESS = "a sandbox process has started";

    private SmallHeapMapping() {}

    /** @param args the worker's policy file */
    public static void main(String[] args) throws Exception {
        try (TestGrid testGrid = TestGrid.start()) {
            testGrid.startWorkers(1, Path.of(args[0]), JVM_OPTIONS.toArray(String[]::new));
            Future<?> watch = testGrid.workers().get(0).onExit().thenAccept(worker -> {
                System.out.println("the worker has exited with the code " + worker.exitValue());
                Runtime.getRuntime().halt(1); // the mapping would wait for another worker
            });
            try (Grid grid = testGrid.connect();
                    GridExecutor pool = grid.executor("many")) {
                System.out.println(countEqualResults(pool) + " equal results");
                System.out.println(sumOfLengths(pool) + " characters");
            } finally {
                watch.cancel(false);
            }
        }
    }

    private static long countEqualResults(GridExecutor pool) {
        // A mapping survives a sandbox process that runs out of memory, so only the next process reveals the loss.
        Supplier<Long> factor = pool.perProcess(() -> {
            System.out.println(NEW_PROCESS);
            return 0x9E3779B97F4A7C15L;
        });
        Iterator<Long> expected = elements().map(n -> n * 0x9E3779B97F4A7C15L).iterator();
        try (Stream<Long> results = pool.map(elements(), n -> n * factor.get()).progress("products").stream()) {
            return results.filter(result -> result.equals(expected.next())).count();
        }
    }

    private static long sumOfLengths(GridExecutor pool) {
        return pool.submitAll(IntStream.range(0, TASKS).mapToObj(n -> Tasks.text("x".repeat(TASK_CHARACTERS))))
                .mapToLong(future -> future.join().length())
                .sum();
    }

    private static Stream<Long> elements() {
        return LongStream.range(0, COUNT).boxed();
    }
}
