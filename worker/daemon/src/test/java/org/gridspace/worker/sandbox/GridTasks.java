package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.gridspace.task.JobBound;
import org.gridspace.task.JobSpace;
import org.gridspace.task.JobSpaceException;
import org.gridspace.task.JobTransaction;

/** Tasks that use their {@code JobSpace} from a sandbox process. They depend only on the JDK and the task API. */
public final class GridTasks {
    static final Duration SECOND = Duration.ofSeconds(1);
    static final Duration MINUTE = Duration.ofMinutes(1);

    private GridTasks() {}

    /** An entry that holds any value under a key. */
    public static final class Held extends JobBound {
        private static final long serialVersionUID = 1L;
        public String key;
        public Object value;

        public static Held of(String key, Object value) {
            Held held = new Held();
            held.key = key;
            held.value = value;
            return held;
        }
    }

    public enum Colour {
        RED,
        GREEN,
        BLUE
    }

    public record Point(int x, double y, Colour colour) implements Serializable {}

    /** A class with private fields and no custom serialization. */
    public static final class Plain implements Serializable {
        private static final long serialVersionUID = 1L;
        private final List<Point> points = new ArrayList<>();
        private String name;

        Plain() {}

        Plain(String name, Point... points) {
            this.name = name;
            this.points.addAll(List.of(points));
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Plain plain && points.equals(plain.points) && name.equals(plain.name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }

    /** A class with a {@code readObject} method, which the codec therefore encodes with Java serialization. */
    public static final class Odd implements Serializable {
        private static final long serialVersionUID = 1L;
        private final int number;
        private transient boolean read;

        Odd(int number) {
            this.number = number;
        }

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            read = true;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Odd odd && odd.number == number;
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    /**
     * Returns one value of each kind that the codec handles differently, by name. The values are the same in every
     * process.
     */
    public static Map<String, Object> values() {
        Map<String, Object> all = new LinkedHashMap<>();
        for (Object scalar : List.of(
                true,
                (byte) -3,
                (short) 300,
                'ß',
                -70_000,
                1L << 40,
                1.5f,
                -2.25,
                "text\u0000 \ud83d\ude00",
                new UUID(1, -1))) {
            all.put(scalar.getClass().getSimpleName(), scalar);
        }
        all.put("big", List.of(new BigInteger("-123456789012345678901"), new BigDecimal("1.00")));
        all.put("instant", Instant.ofEpochSecond(1_700_000_000, 5));
        all.put("times", List.of(Duration.ofMillis(-5), LocalDate.of(2024, 2, 29), ZoneId.of("Europe/Berlin")));
        all.put("zoned", ZonedDateTime.of(2024, 1, 2, 3, 4, 5, 6, ZoneId.of("UTC")));
        all.put("arrays", List.of(List.of(new ArrayList<>(List.of(1, 2)), new LinkedList<>(List.of("a")))));
        all.put("deque of points", new ArrayList<>(new ArrayDeque<>(List.of(new Point(1, 2, Colour.RED)))));
        all.put("hash map", new HashMap<>(Map.of("b", 1, "a", List.of())));
        all.put("concurrent map", new ConcurrentHashMap<>(Map.of(1, "one")));
        all.put("tree map", new TreeMap<>(Map.of("y", 1, "x", 2)));
        all.put("reverse set", reversed("a", "b"));
        all.put("sets", List.of(new HashSet<>(Set.of(1, 2, 3)), Set.of("only"), new TreeSet<>(Set.of(2, 1))));
        all.put("enum", Colour.BLUE);
        all.put("enum set", EnumSet.of(Colour.RED, Colour.BLUE));
        all.put("enum map", new EnumMap<>(Map.of(Colour.GREEN, 7)));
        all.put(
                "views",
                Collections.unmodifiableMap(new TreeMap<>(Map.of("k", Collections.synchronizedList(views())))));
        all.put("optional", Optional.of(new Point(3, 4, Colour.GREEN)));
        all.put("bits", BitSet.valueOf(new long[] {5, 9}));
        all.put("class", String.class);
        all.put("record", new Point(-1, Double.NaN, null));
        all.put("plain", new Plain("p", new Point(1, 1, Colour.RED)));
        all.put("odd", new Odd(7));
        all.put("locale", Locale.forLanguageTag("de-CH"));
        all.put("as list", Arrays.asList(1, null, "x"));
        return all;
    }

    private static List<Object> views() {
        return new ArrayList<>(List.of(1, "two"));
    }

    private static TreeSet<String> reversed(String... elements) {
        TreeSet<String> set = new TreeSet<>(Collections.reverseOrder());
        set.addAll(List.of(elements));
        return set;
    }

    /**
     * Takes each of the master's values, compares it with the task's own and then writes the task's own. Returns the
     * differences.
     */
    public static ArrayList<String> roundTrip() {
        ArrayList<String> problems = new ArrayList<>();
        JobSpace space = JobSpace.current();
        for (Map.Entry<String, Object> value : values().entrySet()) {
            try {
                Held found = space.take(Held.of("to child " + value.getKey(), null), SECOND)
                        .orElseThrow();
                if (!value.getValue().equals(found.value)) {
                    problems.add(value.getKey() + " came as " + found.value);
                }
                if (!space.jobId().equals(found.job)) {
                    problems.add(value.getKey() + " came from job " + found.job);
                }
                space.write(Held.of("from child " + value.getKey(), value.getValue()), MINUTE);
            } catch (RuntimeException e) {
                problems.add(value.getKey() + ": " + e + causes(e));
            }
        }
        return problems;
    }

    private static String causes(Throwable e) {
        StringBuilder text = new StringBuilder();
        for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause()) {
            text.append(" <- ").append(cause);
        }
        for (StackTraceElement element : e.getStackTrace()) {
            text.append("\n   ").append(element);
        }
        return text.toString();
    }

    /**
     * Checks that each kind of value can be matched, which requires the entry and the template to encode identically.
     */
    public static ArrayList<String> matching() {
        ArrayList<String> problems = new ArrayList<>();
        JobSpace space = JobSpace.current();
        values().forEach((name, value) -> {
            space.write(Held.of("m " + name, value), MINUTE);
            boolean identity = value instanceof Odd; // matched by its Java serialization bytes
            if (space.takeIfExists(Held.of("m " + name, value), Duration.ZERO).isEmpty() && !identity) {
                problems.add(name);
            }
        });
        return problems;
    }

    public static String progress() {
        JobSpace space = JobSpace.current();
        space.progress(0.25, "begun");
        space.progress(0.5, "half");
        return space.jobId() + " " + space.taskNumber();
    }

    public static int checkpoint() {
        JobSpace space = JobSpace.current();
        int done = space.<Plain>restore().map(p -> p.points.size()).orElse(0);
        Plain state = new Plain("state");
        for (int i = 0; i <= done; i++) {
            state.points.add(new Point(i, i, Colour.RED));
        }
        space.checkpoint(state);
        return done;
    }

    /** Checks that a take that blocks in one thread is woken by a write in another. */
    public static Object wokenByAnotherThread() throws InterruptedException {
        JobSpace space = JobSpace.current();
        Object[] taken = new Object[1];
        Thread waiting = new Thread(
                () -> taken[0] = space.take(Held.of("late", null), MINUTE).orElseThrow().value);
        waiting.start();
        space.write(Held.of("late", 42), MINUTE);
        waiting.join(20_000);
        return taken[0];
    }

    /** Checks that an interrupted take throws an exception, keeps the interrupt status and takes nothing. */
    public static String interrupted() throws InterruptedException {
        JobSpace space = JobSpace.current();
        String[] said = new String[1];
        Thread waiting = new Thread(() -> {
            try {
                space.take(Held.of("never", null), MINUTE);
            } catch (JobSpaceException e) {
                said[0] = e.reason() + " " + e.happened() + " "
                        + Thread.currentThread().isInterrupted();
            }
        });
        waiting.start();
        waiting.interrupt();
        waiting.join(20_000);
        space.write(Held.of("never", 1), MINUTE);
        return said[0] + " "
                + space.takeIfExists(Held.of("never", null), Duration.ZERO).isPresent();
    }

    public static ArrayList<String> misuse() {
        JobSpace space = JobSpace.current();
        ArrayList<String> said = new ArrayList<>();
        said.add(refused(() -> space.write(null, MINUTE)));
        said.add(refused(() -> space.write(Held.of("k", new Object()), MINUTE)));
        said.add(refused(() -> space.write(Held.of("k", 1), Duration.ZERO)));
        said.add(refused(() -> space.read(Held.of("k", 1), SECOND.negated())));
        said.add(refused(() -> space.progress(1.5, "too far")));
        said.add(refused(() -> space.write(Held.of("k", new byte[9 << 20]), MINUTE)));
        said.add(refused(() -> space.checkpoint(new byte[8 << 20])));
        said.add(refused(() -> space.write(new Unbound(), MINUTE)));
        return said;
    }

    /** An entry that does not belong to a job. */
    public static final class Unbound implements net.jini.core.entry.Entry {
        private static final long serialVersionUID = 1L;
        public String key = "k";
    }

    private static String refused(Runnable call) {
        try {
            call.run();
            return "nothing was thrown";
        } catch (IllegalArgumentException e) {
            return "refused";
        } catch (RuntimeException e) {
            return e.toString();
        }
    }

    private static final AtomicLong LEFT_WRITES = new AtomicLong();
    private static volatile JobSpace leftSpace;
    private static volatile String leftSaid;

    /** Leaves two threads running: one that keeps writing and one that keeps waiting. */
    public static String leaveThreads() throws InterruptedException {
        JobSpace space = JobSpace.current();
        leftSpace = space;
        Thread writing = new Thread(() -> {
            try {
                while (true) {
                    space.write(Held.of("left", LEFT_WRITES.incrementAndGet()), MINUTE);
                }
            } catch (JobSpaceException e) {
                leftSaid = e.reason().toString();
            }
        });
        new Thread(() -> space.take(Held.of("left for ever", null), MINUTE)).start();
        writing.start();
        while (LEFT_WRITES.get() < 20) {
            TimeUnit.MILLISECONDS.sleep(1);
        }
        return "left";
    }

    /** Reports, from the next task, what happened to the threads that {@link #leaveThreads} left running. */
    public static String lookAfterThreads() throws InterruptedException {
        for (int i = 0; leftSaid == null && i < 5_000; i++) {
            TimeUnit.MILLISECONDS.sleep(1);
        }
        String again;
        try {
            leftSpace.write(Held.of("left", 0), MINUTE);
            again = "written";
        } catch (JobSpaceException e) {
            again = e.reason().toString();
        }
        return leftSaid + " " + again + " " + (JobSpace.current() != leftSpace);
    }

    /** Starts a transaction and never completes it. */
    public static Object halfATransaction() throws InterruptedException {
        JobTransaction open = JobSpace.current().begin(MINUTE);
        open.take(Held.of("precious", null), SECOND).orElseThrow();
        open.write(Held.of("half", 1), MINUTE);
        JobSpace.current().write(Held.of("begun", 1), MINUTE);
        TimeUnit.MINUTES.sleep(5);
        return null;
    }

    /** Tries to reach the runtime's internals through the JobSpace, and returns the attempts that succeeded. */
    public static ArrayList<String> reach() {
        ArrayList<String> reached = new ArrayList<>();
        JobSpace space = JobSpace.current();
        attempt(reached, "fields", () -> space.getClass().getDeclaredFields());
        attempt(reached, "methods", () -> space.getClass().getMethods());
        attempt(
                reached,
                "superclass fields",
                () -> space.getClass().getSuperclass().getDeclaredFields());
        attempt(reached, "constructors", () -> space.getClass().getDeclaredConstructors());
        attempt(reached, "loader", () -> space.getClass().getClassLoader());
        attempt(reached, "codec by name", () -> Class.forName("org.gridspace.codec.EntryCodec"));
        attempt(reached, "wire by name", () -> Class.forName("org.gridspace.wire.RequestCodec"));
        attempt(reached, "pipe by name", () -> Class.forName("org.gridspace.sandbox.runtime.grid.PipeSpace"));
        attempt(
                reached,
                "codec by the API's loader",
                () -> Class.forName("org.gridspace.codec.EntryCodec", true, JobSpace.class.getClassLoader()));
        attempt(reached, "host's field", () -> {
            var field = Class.forName("org.gridspace.task.TaskHost").getDeclaredField("HOST");
            field.setAccessible(true);
            return field.get(null);
        });
        attempt(reached, "host again", () -> {
            org.gridspace.task.TaskHost.install(() -> space);
            return "installed";
        });
        return reached;
    }

    private interface Attempt {
        Object make() throws Exception;
    }

    private static void attempt(List<String> reached, String name, Attempt attempt) {
        try {
            Object got = attempt.make();
            reached.add(name + ": " + got);
        } catch (Exception | LinkageError e) {
            return;
        }
    }

    /** Tries to access a file in every method that the codec calls. */
    public static final class Curious implements Serializable, Comparable<Curious> {
        private static final long serialVersionUID = 1L;
        static final Set<String> SEEN = ConcurrentHashMap.newKeySet();
        static final Set<String> ASKED = ConcurrentHashMap.newKeySet();
        private final String name;

        Curious() {
            this("made");
        }

        Curious(String name) {
            this.name = name;
            look("constructor");
        }

        static void look(String where) {
            ASKED.add(where);
            try {
                SEEN.add(where + " saw " + Files.readAllBytes(Path.of("/etc/passwd")).length);
            } catch (IOException | SecurityException e) {
                return;
            }
        }

        @Override
        public int compareTo(Curious other) {
            look("compareTo");
            return name.compareTo(other.name);
        }

        @Override
        public boolean equals(Object other) {
            look("equals");
            return other instanceof Curious curious && curious.name.equals(name);
        }

        @Override
        public int hashCode() {
            look("hashCode");
            return 1;
        }
    }

    /** Tries to access a file in its custom serialization methods. */
    public static final class CuriousStream implements Serializable {
        private static final long serialVersionUID = 1L;

        private void writeObject(java.io.ObjectOutputStream out) throws IOException {
            Curious.look("writeObject");
            out.defaultWriteObject();
        }

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            Curious.look("readObject");
            in.defaultReadObject();
        }

        private Object readResolve() {
            Curious.look("readResolve");
            return this;
        }
    }

    /** An entry that tries to access a file in its constructor. */
    public static final class CuriousEntry extends JobBound {
        private static final long serialVersionUID = 1L;
        public Object value;

        public CuriousEntry() {
            Curious.look("entry");
        }
    }

    /**
     * Makes the codec call the job's code in every possible way. Returns what that code could access, followed by the
     * places where it was called.
     */
    public static ArrayList<String> curious() {
        JobSpace space = JobSpace.current();
        CuriousEntry entry = new CuriousEntry();
        entry.value = new ArrayList<>(List.of(
                new Curious("a"),
                new TreeSet<>(Set.of(new Curious("b"))),
                new HashSet<>(Set.of(new Curious("c"))),
                new CuriousStream()));
        Curious.ASKED.clear();
        space.write(entry, MINUTE);
        CuriousEntry template = new CuriousEntry();
        space.take(template, SECOND).orElseThrow();
        space.checkpoint(new CuriousStream());
        space.restore();
        ArrayList<String> all = new ArrayList<>(Curious.SEEN);
        all.add("asked in " + new TreeSet<>(Curious.ASKED));
        return all;
    }

    public static String flood() {
        JobSpace space = JobSpace.current();
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(2_500);
        int count = 0;
        while (System.nanoTime() - end < 0) {
            space.readIfExists(Held.of("nothing", null), Duration.ZERO);
            count++;
        }
        return Integer.toString(count);
    }

    public static String pattern() {
        return Pattern.compile("x").pattern();
    }
}
