import java.nio.file.Files;
import java.nio.file.Path;
import java.util.*;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.*;
import org.gridspace.grid.*;
import org.gridspace.task.GridFile;

/** Uses each way of getting results, and prints a line for each stage that it has finished. */
public class Resumed {
    static <T> T slowly(T value) {
        LockSupport.parkNanos(5_000_000);
        return value;
    }

    static Stream<Integer> numbers(int count) {
        return IntStream.range(0, count).boxed();
    }

    public static void main(String[] args) throws Exception {
        try (Grid grid = Grid.local(1); GridExecutor pool = grid.executor("resumed")) {
            List<GridFuture<Integer>> futures = numbers(200).map(n -> pool.submit(() -> slowly(n * n))).toList();
            System.out.println(futures.stream().mapToInt(GridFuture::join).sum());
            System.out.println(pool.map(numbers(200), n -> slowly("n" + n)).toList().hashCode());
            System.out.println(pool.map(numbers(200), n -> slowly(n + " ")).reduce("", String::concat).hashCode());
            System.out.println(pool.map(numbers(200), n -> slowly(n)).collect(Collectors.groupingBy(n -> n % 3)).hashCode());
            Random random = new Random(1);
            System.out.println(pool.map(numbers(200), n -> slowly(random.nextLong())).toList().hashCode());
            GridFile text = GridFile.of(Path.of("Resumed.java"));
            long sum = 0;
            for (GridFile file : pool.map(numbers(200), n -> GridFile.write("copies", out -> {
                        for (int i = slowly(n) / 4; i > 0; i--) {
                            out.write(text.open().readAllBytes());
                        }
                    })).toList()) {
                sum += Arrays.hashCode(Files.readAllBytes(file.path()));
            }
            System.out.println(sum + " " + Arrays.hashCode(pool.submit(() -> new Random(2).longs(1_200_000).toArray()).get()));
        }
    }
}
