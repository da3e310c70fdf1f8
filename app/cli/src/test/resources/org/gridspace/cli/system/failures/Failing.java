import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.gridspace.grid.*;
import org.gridspace.task.GridFile;

/** Fails at one element, which needs a static field, a broadcast value, a large array and a file. */
public class Failing {
    static int limit;

    static String describe(int number) {
        return "quotient " + 100 / (limit - number);
    }

    public static void main(String[] args) throws Exception {
        limit = 90;
        int[] large = IntStream.range(0, 2_000_000).toArray();
        GridFile file = GridFile.of(Files.writeString(Path.of("data"), "x".repeat(300_000)));
        // START
        try (Grid grid = Grid.connect(); GridExecutor pool = grid.executor("failing")) {
            Supplier<String> word = pool.broadcast("word");
            pool.map(IntStream.range(0, 100).boxed(), n -> Files.size(file.path()) + " " + describe(large[n]) + " " + word.get())
                    .batch(25)
                    .toList();
        }
    }
}
