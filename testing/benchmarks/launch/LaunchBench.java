import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.task.GridFile;

/** Takes one measurement for launch.sh, and prints it. */
public class LaunchBench {
    private static final int SLOTS = 2;
    private static final int TASKS = 200;
    private static final int TASK_MILLIS = 100;

    public static void main(String[] args) throws Exception {
        try (Grid grid = args[0].equals("local") ? Grid.local(SLOTS) : Grid.connect();
                GridExecutor pool = grid.executor("bench")) {
            pool.submit(() -> 0).get();
            System.out.println(switch (args[0]) {
                case "submit" -> busyPercent(() -> submit(pool));
                case "map" -> busyPercent(() -> pool.map(IntStream.range(0, TASKS).boxed(), LaunchBench::work).toList());
                case "input" -> inputMillis(pool, GridFile.of(Path.of(args[1])));
                default -> ManagementFactory.getRuntimeMXBean().getUptime();
            });
        }
    }

    private interface Job {
        void run() throws Exception;
    }

    private static int work(int number) throws InterruptedException {
        Thread.sleep(TASK_MILLIS);
        return number;
    }

    private static void submit(GridExecutor pool) throws Exception {
        List<Future<Integer>> results = new ArrayList<>();
        IntStream.range(0, TASKS).forEach(number -> results.add(pool.submit(() -> work(number))));
        for (Future<Integer> result : results) {
            result.get();
        }
    }

    private static long millis(Job job) throws Exception {
        long start = System.nanoTime();
        job.run();
        return (System.nanoTime() - start) / 1_000_000;
    }

    private static long busyPercent(Job job) throws Exception {
        return 100L * TASKS * TASK_MILLIS / SLOTS / millis(job);
    }

    private static long inputMillis(GridExecutor pool, GridFile input) throws Exception {
        return millis(() -> pool.submit(() -> input.path().toFile().length()).get());
    }
}
