import org.gridspace.grid.*;

/** Parses each argument in a task that has a large body, a large captured value and a broadcast value. */
public class Local {
    public static void main(String[] args) throws Exception {
        String body = "b".repeat(200_000);
        String captured = "c".repeat(5_000_000);
        var options = JobOptions.builder().cache("local").build();
        try (Grid grid = Grid.connect(); GridExecutor pool = grid.executor("local", options)) {
            for (String each : args) {
                var word = pool.broadcast(each);
                System.out.println(pool.submit(() -> Long.valueOf(
                        body.length() + word.get() + captured.length())).get());
            }
        }
    }
}
