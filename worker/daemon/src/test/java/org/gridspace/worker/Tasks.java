package org.gridspace.worker;

import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import org.gridspace.grid.GridExecutor;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridRunnable;

/** Tasks that the tests submit. They are in a separate class so that no test library is shipped with them. */
public final class Tasks {
    private Tasks() {}

    public record Point(int x, int y) implements Serializable {}

    /** A task that is a named class, not a lambda. */
    public record Square(long number) implements Callable<Long>, Serializable {
        @Override
        public Long call() {
            return number * number;
        }
    }

    public static final class Trouble extends Exception {
        private static final long serialVersionUID = 1L;
        public final int code;

        Trouble(String message, int code) {
            super(message);
            this.code = code;
        }
    }

    /** An exception that holds an object that cannot be sent to another process. */
    public static final class Burdened extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final Object burden = Thread.currentThread();

        Burdened(String message) {
            super(message);
        }

        @Override
        public String toString() {
            return super.toString() + " with " + burden;
        }
    }

    /** Returns the Java version on which the task runs and the isolation that it detects. */
    public static GridCallable<String> runtime() {
        return () ->
                Runtime.version().feature() + (Files.exists(Path.of("/etc/passwd")) ? ", the machine's files" : "");
    }

    public static Future<Integer> submitCapturing(GridExecutor pool, int captured) {
        return pool.submit(() -> captured * 2 + 2);
    }

    public static Future<Map<String, Integer>> submitBlock(GridExecutor pool, List<String> texts) {
        return pool.submit(() -> {
            Map<String, Integer> result = new HashMap<>();
            texts.forEach(text -> result.put(text, text.length()));
            texts.clear(); // affects only the task's copy
            return result;
        });
    }

    public static Future<Point> submitPoint(GridExecutor pool, int x, int y) {
        return pool.submit(() -> new Point(x, y));
    }

    public static Future<Integer> submitReference(GridExecutor pool) {
        return pool.submit(Tasks::answer);
    }

    public static Future<?> submitWithoutValue(GridExecutor pool) {
        return pool.submit(() -> {
            answer();
        });
    }

    public static Future<String> submitWithGivenValue(GridExecutor pool, String value) {
        return pool.submit(() -> {}, value);
    }

    private static int answer() {
        return 42;
    }

    public static GridCallable<Long> square(long number) {
        return () -> number * number;
    }

    public static GridCallable<Integer> multiple(int number, int factor) {
        return () -> number * factor;
    }

    public static GridCallable<String> text(String text) {
        return () -> text;
    }

    public static GridCallable<Integer> trouble(int code) {
        return () -> makeTrouble(code);
    }

    private static int makeTrouble(int code) throws Trouble {
        throw new Trouble("as ordered", code);
    }

    public static GridCallable<Object> outOfBounds() {
        return () -> new ArrayList<>().get(3);
    }

    public static GridCallable<Object> burdened() {
        return Tasks::throwBurdened;
    }

    private static Object throwBurdened() {
        throw new Burdened("heavy");
    }

    public static GridCallable<Integer> holding(Object captured) {
        return () -> captured.hashCode();
    }

    public static Callable<Integer> plainLambda() {
        return () -> 1;
    }

    /** Allocates more memory than a sandbox process has. */
    public static GridCallable<Integer> hungry() {
        return () -> {
            List<byte[]> hoard = new ArrayList<>();
            while (hoard.size() < 1 << 20) {
                hoard.add(new byte[1 << 20]);
            }
            return hoard.size();
        };
    }

    public static GridCallable<String> resource(String name) {
        return () -> read(name);
    }

    private static String read(String name) throws IOException {
        try (InputStream in = Tasks.class.getResourceAsStream(name)) {
            return in == null ? "not there" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Runs until it is killed. */
    public static GridRunnable endless() {
        return Tasks::spin;
    }

    public static GridCallable<String> endlessText() {
        return () -> {
            spin();
            return "never";
        };
    }

    private static void spin() {
        long turns = 0;
        while (turns >= 0) {
            turns = turns + 1 & 0xffff;
        }
    }

    /** Computes a checksum in the given number of steps, to take some time. */
    public static GridCallable<Long> work(int seed, int steps) {
        return () -> {
            long value = seed;
            for (int i = 0; i < steps; i++) {
                value = value * 6364136223846793005L + 1442695040888963407L;
            }
            return value;
        };
    }
}
