package shop;

import java.io.StringWriter;
import java.security.MessageDigest;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.graphs.Graph;
import org.gridspace.task.StageTask;

/**
 * Each public method creates a task. A task with a lost write has a comment on the line that the failure must name: the
 * name of the method, and the start of the label. All other tasks must succeed.
 */
public class Writes {
    private static final Graph SHARED = new Graph();
    private static final CRC32 TOTAL = new CRC32();
    private static final CRC32 SCRATCH = new CRC32();
    private static int[] table;
    private static String best;

    private final List<String> read = new ArrayList<>();
    private final List<String> written = new ArrayList<>();
    private final Graph own = new Graph();

    private record Solver(Graph graph, Random random) {
        double solve() {
            return graph.paths(3) + random.nextInt(1);
        }
    }

    private static class Counting {
        int count;
    }

    private static class Step extends Counting implements Callable<String> {
        @Override
        public String call() {
            count++; // inheritedField: the field `count` of Counting
            return "done";
        }
    }

    private static <T> Callable<T> timed(Callable<T> inner) {
        return () -> inner.call();
    }

    private static void extend(Graph any) {
        any.addNode("a");
    }

    private static int[] table() {
        if (table == null) {
            table = new int[3];
            table[1] = 1;
        }
        return table;
    }

    public static Callable<?> whenComplete() {
        List<Object> seen = new ArrayList<>();
        BiConsumer<Object, Throwable> action = (value, failure) -> {
            String text = String.valueOf(value);
            seen.add(text); // whenComplete: `seen`
        };
        return new StageTask(action, new Object[] {1, null});
    }

    public static Callable<?> methodReference() {
        List<Object> results = new ArrayList<>();
        Consumer<Object> action = results::add; // methodReference: `results`
        return new StageTask(action, 1);
    }

    public static Callable<?> stageArgument() {
        Consumer<List<String>> action = list -> list.add("a"); // stageArgument: the value that the previous stage has passed to it as `list`
        return new StageTask(action, new ArrayList<>());
    }

    public static Callable<?> callable() {
        int[] total = {0};
        return Executors.callable((Runnable) () -> total[0]++); // callable: `total`
    }

    public static Callable<?> andThen() {
        List<Integer> first = new ArrayList<>(List.of(1));
        List<Integer> second = new ArrayList<>();
        Function<Integer, Integer> look = index -> first.get(index);
        return new StageTask(look.andThen(each -> second.add(each)), 0); // andThen: `second`
    }

    public static Callable<?> libraryWrapper() {
        var out = new StringWriter();
        return Graph.retrying(() -> out.append("a") != null); // libraryWrapper: `out`
    }

    public static Callable<?> ownWrapper() {
        List<String> found = new ArrayList<>();
        return timed(() -> found.add("a")); // ownWrapper: `found`
    }

    public static Callable<?> anonymousClass() {
        List<String> names = new ArrayList<>();
        return new Callable<Object>() {
            @Override
            public Object call() {
                return names.add("a"); // anonymousClass: `names`
            }
        };
    }

    private static Map.Entry<String, int[]> latest;
    private static String shortest;

    private static int[] load(String key) {
        Map.Entry<String, int[]> cached = latest;
        if (cached == null || !cached.getKey().equals(key)) {
            cached = Map.entry(key, new int[2]);
            latest = cached;
        }
        return cached.getValue();
    }

    public static Callable<?> cacheWithAKey() {
        return () -> load("a").length;
    }

    public static Callable<?> bestSoFar() {
        return () -> {
            if (shortest == null || shortest.length() > 1) {
                shortest = "a"; // bestSoFar: the static field `shortest`
            }
            return "done";
        };
    }

    public static Callable<?> elementOfAStream() {
        List<Graph> graphs = new ArrayList<>(List.of(new Graph()));
        return () -> graphs.stream().toList().get(0).weigh(1); // elementOfAStream: `graphs`
    }

    public static Callable<?> elementOfACopy() {
        List<Graph> graphs = new ArrayList<>(List.of(new Graph()));
        return () -> new ArrayList<>(graphs).get(0).weigh(1); // elementOfACopy: `graphs`
    }

    public static Callable<?> arrayOfALibrary() {
        var graph = new Graph();
        return () -> {
            java.util.Arrays.fill(graph.getWeights(), 1); // arrayOfALibrary: `graph`
            return "done";
        };
    }

    public static Callable<?> inheritedField() {
        return new Step();
    }

    public static Callable<?> fieldOfThis() {
        return new Writes().copying();
    }

    private Callable<?> copying() {
        return () -> {
            String text = read + " " + own.paths(2);
            return written.add(text); // fieldOfThis: the field `written` of Writes
        };
    }

    public static Callable<?> partOfAnotherVariable() {
        List<String> items = new ArrayList<>();
        Map<String, List<String>> order = Map.of("items", items);
        return () -> items.add("a" + order.size()); // partOfAnotherVariable: `items`
    }

    public static Callable<?> firstAssignment() {
        return () -> {
            if (best == null || best.length() > 1) {
                best = "a"; // firstAssignment: the static field `best`
            }
            return "done";
        };
    }

    public static Callable<?> libraryObject() {
        var graph = new Graph();
        return () -> {
            long paths = graph.paths(2);
            graph.addNode("a"); // libraryObject: `graph`
            return List.of(paths);
        };
    }

    public static Callable<?> libraryObjectInAMethod() {
        var graph = new Graph();
        return () -> {
            extend(graph); // libraryObjectInAMethod: `graph`
            return "done";
        };
    }

    public static Callable<?> libraryObjectAsArgument() {
        var graph = new Graph();
        return () -> {
            Graph.connect(graph, "a"); // libraryObjectAsArgument: `graph`
            return "done";
        };
    }

    public static Callable<?> libraryObjectsInAList() {
        List<Graph> graphs = List.of(new Graph());
        return () -> {
            graphs.forEach(each -> each.addNode("a")); // libraryObjectsInAList: `graphs`
            return "done";
        };
    }

    public static Callable<?> libraryView() {
        return () -> "added " + SHARED.getNodes().add("a"); // libraryView: the static field `SHARED`
    }

    public static Callable<?> unusualName() {
        var graph = new Graph();
        return () -> "number " + graph.enroll("a"); // unusualName: `graph`
    }

    public static Callable<?> conditionalWrite() {
        var graph = new Graph();
        return () -> graph.link("a"); // conditionalWrite: `graph`
    }

    public static Callable<?> conditionalSum() {
        var graph = new Graph();
        return () -> graph.weigh(2); // conditionalSum: `graph`
    }

    public static Callable<?> lazyField() {
        var graph = new Graph();
        return () -> graph.sortedView(true).size();
    }

    public static Callable<?> cacheInAMap() {
        var graph = new Graph();
        return () -> graph.paths(3);
    }

    public static Callable<?> cacheInANumber() {
        var graph = new Graph();
        return () -> graph.diameter();
    }

    public static Callable<?> cacheInAnArray() {
        var graph = new Graph();
        return () -> graph.getDegree(2);
    }

    public static Callable<?> cacheInAnOwnObject() {
        var solver = new Solver(new Graph(), new Random(1));
        return () -> solver.solve();
    }

    public static Callable<?> cacheThroughANewObject() {
        var graph = new Graph();
        return () -> new Solver(graph, new Random(1)).solve();
    }

    public static Callable<?> cacheInAFunction() {
        Function<Integer, Integer> square = Graph.memoize(each -> each * each);
        return () -> square.apply(3);
    }

    public static Callable<?> ownLazyField() {
        return () -> table()[1];
    }

    public static Callable<?> calendarMoved() {
        Calendar due = new GregorianCalendar(2020, 0, 1);
        return Executors.callable(() -> due.roll(Calendar.MONTH, 2)); // calendarMoved: `due`
    }

    public static Callable<?> checksumUpdated() {
        var sum = new CRC32();
        return () -> {
            sum.update(new byte[] {1}); // checksumUpdated: `sum`
            return 1;
        };
    }

    public static Callable<?> staticChecksumUpdated() {
        return Executors.callable(() -> TOTAL.update(7)); // staticChecksumUpdated: the static field `TOTAL`
    }

    public static Callable<?> digestUpdated() throws Exception {
        var digest = MessageDigest.getInstance("SHA-256");
        return Executors.callable(() -> digest.update(new byte[] {1})); // digestUpdated: `digest`
    }

    public static Callable<?> streamBuilderFilled() {
        Stream.Builder<String> found = Stream.builder();
        return Executors.callable(() -> found.accept("a")); // streamBuilderFilled: `found`
    }

    public static Callable<?> calendarAsked() {
        Calendar due = new GregorianCalendar(2020, 0, 1);
        return () -> due.get(Calendar.DAY_OF_WEEK);
    }

    public static Callable<?> calendarAsATool() {
        Calendar calendar = new GregorianCalendar();
        return () -> {
            calendar.setTime(new Date(0));
            return String.format("%tY", calendar);
        };
    }

    private static void feed(int value) {
        SCRATCH.reset();
        SCRATCH.update(value);
    }

    public static Callable<?> checksumAsATool() {
        return () -> {
            feed(7);
            return SCRATCH.getValue();
        };
    }

    public static Callable<?> digestAsATool() throws Exception {
        var digest = MessageDigest.getInstance("SHA-256");
        return () -> {
            byte[] hash = new byte[32];
            digest.update(new byte[] {1});
            digest.digest(hash, 0, 32);
            return hash;
        };
    }

    public static Callable<?> formatAsATool() {
        var format = new SimpleDateFormat();
        return () -> {
            format.applyPattern("yyyy");
            return format.format(new Date(0));
        };
    }

    public static Callable<?> matcherAsATool() {
        var matcher = Pattern.compile("a").matcher("");
        return () -> matcher.reset("banana").replaceAll("o");
    }

    public static Callable<?> pointAsATool() {
        var point = new java.awt.Point();
        return () -> {
            point.setLocation(3, 4);
            return point.x + point.y;
        };
    }

    public static Callable<?> contendedLock() {
        var lock = new ReentrantLock();
        return () -> {
            lock.lock();
            Thread other = Thread.ofPlatform().start(() -> {
                lock.lock();
                lock.unlock();
            });
            while (other.getState() != Thread.State.WAITING) {
                Thread.yield();
            }
            lock.unlock();
            other.join();
            return 1;
        };
    }

    static Callable<?> listInALibraryWrapper() {
        return Graph.collecting(new ArrayList<>(), () -> "a");
    }
}
