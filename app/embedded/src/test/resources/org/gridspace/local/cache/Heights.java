import com.library.Library;
import java.io.InputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.*;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gridspace.grid.*;
import org.gridspace.task.*;

/** A program whose answer depends on everything that a task can reach. Its argument is its folder. */
public class Heights {
    static final int CONSTANT = 301;
    static final int[] TABLE = {401, 402};
    static final ThreadLocal<int[]> SCRATCH = ThreadLocal.withInitial(() -> new int[] {451});
    static int scale;

    enum Unit {
        FOOT(501);

        final int factor;

        Unit(int factor) {
            this.factor = factor;
        }
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Weight {
        int value();
    }

    @Weight(601)
    static class Marked {}

    public interface Plugin {
        default int value() {
            return 701;
        }
    }

    public static class First implements Plugin {}

    public static class Second implements Plugin {
        public int value() {
            return 801;
        }
    }

    public static class Reflected {
        public static int value() {
            return 901;
        }
    }

    static class Base {
        int twice(int n) {
            return n * 1001;
        }
    }

    static class Derived extends Base {}

    record Point(int x) {
        static int origin = 1101;

        int shifted() {
            return x + origin;
        }
    }

    private static int outer(int n) {
        return inner(n) + 1201;
    }

    private static int inner(int n) {
        IntUnaryOperator nested = m -> m * 1301;
        return nested.applyAsInt(n);
    }

    static String resource(String name) throws Exception {
        try (InputStream in = Heights.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes());
        }
    }

    static List<Object> ofCode(Point point) throws Exception {
        return List.of(
                CONSTANT, TABLE[1], SCRATCH.get()[0], scale, Unit.FOOT.factor, Marked.class.getAnnotation(Weight.class).value(),
                ServiceLoader.load(Plugin.class, Heights.class.getClassLoader()).findFirst().orElseThrow().value(),
                Class.forName("Heights$Reflected").getMethod("value").invoke(null),
                new Derived().twice(1), point.shifted(), outer(1), Library.version(), resource("/words.txt"),
                System.getProperty("heights.offset", "unset"), TimeZone.getDefault().getID(), Locale.getDefault().toString());
    }

    static void report(String text) {
        System.out.println(text);
    }

    public static void main(String[] args) throws Exception {
        Path folder = Path.of(args[0]);
        scale = 1401;
        System.setProperty("heights.offset", "1501");
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
        Locale.setDefault(Locale.ITALY);
        int shift = 1601;
        Map<Unit, List<Integer>> limits = new HashMap<>(Map.of(Unit.FOOT, List.of(1701)));
        Path path = folder.resolve("path.txt");
        GridFile file = GridFile.of(folder.resolve("file.txt"));
        Random random = new Random(1801);
        JobOptions options = JobOptions.builder().cache("heights").input("input", folder.resolve("input.txt")).build();
        List<Object> answer = new ArrayList<>();
        // START
        try (Grid grid = Grid.inProcess(); GridExecutor pool = grid.executor("heights", options)) {
            Supplier<String> broadcast = pool.broadcast("1901");
            Supplier<Integer> made = pool.perProcess(() -> 2001);
            answer.add(pool.map(Stream.of(new Point(2101)), point -> List.of(
                    ofCode(point), shift, limits, Files.readString(path), Files.readString(file.path()),
                    Files.readString(JobSpace.current().input("input")), broadcast.get(), made.get(), 2201)).toList());
            answer.add(pool.map(Stream.of(1, 2), n -> n).batch(2).reduce(0, (a, b) -> a + b + 2301));
            answer.add(pool.submit(() -> random.nextInt()).get());
            answer.add(pool.submit(new GridCallable<Integer>() {
                public Integer call() {
                    return shift + 2401;
                }
            }).get());
        }
        Files.writeString(folder.resolve("answer"), answer.toString());
    }
}
