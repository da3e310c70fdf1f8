package org.gridspace.worker;

import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridRunnable;

/** Tasks that print. They are in a separate class so that no test library is shipped with them. */
public final class Talking {
    private Talking() {}

    public static List<String> expected(int count) {
        return IntStream.range(0, count).mapToObj(n -> "line " + n + " ä€").toList();
    }

    /** Prints {@code count} lines, alternating between standard output and standard error. */
    public static GridRunnable lines(int count) {
        return () -> {
            PrintStream out = System.out;
            PrintStream err = System.err;
            List<String> lines = expected(count);
            for (int i = 0; i < lines.size(); i++) {
                (i % 2 == 0 ? out : err).println(lines.get(i));
            }
        };
    }

    public static GridCallable<Object> endless() {
        return () -> {
            PrintStream out = System.out;
            out.println("still here");
            new CountDownLatch(1).await();
            return null;
        };
    }

    public static GridCallable<String> much(int bytes) {
        return () -> {
            PrintStream out = System.out;
            String line = "x".repeat(99);
            for (int i = 0; i < bytes / 100; i++) {
                out.println(line);
            }
            return "done";
        };
    }
}
