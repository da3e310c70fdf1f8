// org.apache.commons:commons-math3:3.6.1
import com.example.parity.Pool;
import java.io.ByteArrayOutputStream;
import java.io.ObjectOutputStream;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import org.apache.commons.math3.fraction.BigFraction;
import org.apache.commons.math3.linear.OpenMapRealVector;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.task.JobSpace;
import org.gridspace.task.Subtask;
import org.gridspace.task.TaskCheckpoint;

/** Commons Math: passes objects as results, exceptions, checkpoints, results of subtasks and shared values. */
public class UseEveryRoute {
    static URL url() throws Exception {
        return URI.create("file:/marker").toURL();
    }

    /** Returns an object whose class has a {@code readObject} method. */
    static OpenMapRealVector vector() {
        return new OpenMapRealVector(new double[] {0, 3, 4});
    }

    static SummaryStatistics statistics() {
        var statistics = new SummaryStatistics();
        statistics.addValue(7);
        return statistics;
    }

    static Object forgedCheckpoint() throws Exception {
        JobSpace space = JobSpace.current();
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(url());
        }
        TaskCheckpoint forged = TaskCheckpoint.template(space.jobId(), space.taskNumber());
        forged.state = bytes.toByteArray();
        space.write(forged, Duration.ofMinutes(1));
        return space.restore().isPresent();
    }

    static Object subtask() throws Exception {
        JobSpace space = JobSpace.current();
        Subtask<URL> subtask = space.submit(() -> {
            JobSpace.current().shared("runs", 0).update(runs -> runs + 1);
            return url();
        });
        while (space.shared("runs", 0).get() == 0) { // otherwise this task would take the subtask back
            Thread.sleep(50);
        }
        return subtask.get() + " after " + space.shared("runs", 0).get();
    }

    public static void main(String[] args) throws Exception {
        try (Pool pool = Pool.open();
                Grid grid = Grid.connect(System.getProperty("gridspace.uri"))) {
            pool.run("fraction", () -> new BigFraction(1, 2));
            pool.run("statistics", UseEveryRoute::statistics, SummaryStatistics::getMean);
            pool.run("vector", UseEveryRoute::vector, vector -> vector.getNorm());
            pool.run("exception", () -> vector().getEntry(9));
            pool.run("url", UseEveryRoute::url);
            pool.program("mapped", executor -> ((GridExecutor) executor)
                    .map(List.of(1, 2, 3), n -> new BigFraction(1, n))
                    .batch(2)
                    .reduce(BigFraction.ZERO, BigFraction::add));
            pool.program("mapped url", executor -> ((GridExecutor) executor)
                    .map(List.of(1, 2, 3), n -> n == 2 ? url() : new BigFraction(1, n))
                    .batch(3)
                    .outcomes()
                    .map(outcome -> outcome.isSuccess() ? outcome.value() : outcome.failure())
                    .toList());
            pool.run("checkpoint", () -> {
                JobSpace.current().checkpoint(url());
                return JobSpace.current().restore().isPresent();
            });
            pool.run("library checkpoint", () -> {
                JobSpace.current().checkpoint(vector());
                return JobSpace.current().<OpenMapRealVector>restore().orElseThrow().getNorm();
            });
            pool.run("forged checkpoint", UseEveryRoute::forgedCheckpoint);
            pool.program("named map", executor -> {
                Map<String, Object> map = grid.map("urls " + UUID.randomUUID());
                map.put("master", url());
                return executor.submit(() -> String.valueOf(map.get("master"))).get();
            });
            pool.program("named queue", executor -> {
                Queue<Object> queue = grid.queue("urls " + UUID.randomUUID(), 1);
                executor.submit(() -> queue.add(url())).get();
                return queue.poll();
            });
            pool.run("subtask", UseEveryRoute::subtask);
            pool.run("relayed", () -> {
                JobSpace.current().checkpoint(vector());
                var restored = JobSpace.current().<OpenMapRealVector>restore().orElseThrow();
                return JobSpace.current().submit(() -> restored.add(restored)).get().getNorm();
            });
            pool.run("shared value", () -> {
                JobSpace.current().shared("sum", vector()).update(sum -> sum.add(sum));
                return JobSpace.current().shared("sum", vector()).get().getNorm();
            });
        }
    }
}
