import java.nio.file.*;
import java.util.*;
import java.util.stream.*;
import org.gridspace.grid.*;
import org.gridspace.task.*;
import org.gridspace.task.sync.*;

public class Whole {
    public static void main(String[] args) throws Exception {
        try (Grid grid = Grid.connect(); GridExecutor pool = grid.executor("whole")) {
            byte[] input = new byte[60 << 20];
            new Random(1).nextBytes(input);
            var shared = pool.broadcast(input);
            Set<Long> workers = new HashSet<>();
            GridAtomicLong counter = grid.atomicLong("counter");
            GridFile text = GridFile.of(Files.writeString(Path.of("in.txt"), "text"));
            pool.submit(() -> GridFile.write("out.txt", out -> out.write(Files.readString(text.path()).toUpperCase().getBytes())))
                    .get().saveAs(Path.of("out.txt"));
            System.out.println(pool.map(IntStream.rangeClosed(1, 100).boxed(), n -> counter.addAndGet(n) * 0 + n * n).reduce(0L, Long::sum));
            System.out.println(counter.get());
            System.out.println("WAITING");
            System.in.read();
            System.out.println(pool.map(IntStream.range(0, 9).boxed(), n -> {
                int hash = Arrays.hashCode(shared.get());
                Thread.sleep(500);
                return hash;
            }).batch(1).stream().allMatch(hash -> hash == Arrays.hashCode(input)));
        }
    }
}
