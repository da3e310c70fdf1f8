package org.gridspace.stranger;

import java.io.PrintStream;
import java.io.Serializable;
import java.util.concurrent.Callable;

/** Tasks that say {@code begun} and never end. In a package of their own: a job's code can't be in the child's. */
public final class StubbornTasks {
    private StubbornTasks() {}

    private static long loop() {
        long x = 1;
        while (x != 0) {
            x = x * 31 | 1;
        }
        return x;
    }

    /** Takes no notice of anything. */
    public static final class Endless implements Callable<Object>, Serializable {
        private static final long serialVersionUID = 1L;

        @Override
        public Object call() {
            PrintStream error = System.err;
            error.println("begun");
            return loop();
        }
    }

    /** Keeps the monitor of the stream that everybody prints to. */
    public static final class Hoarder implements Callable<Object>, Serializable {
        private static final long serialVersionUID = 1L;

        @Override
        public Object call() {
            PrintStream error = System.err;
            synchronized (error) {
                error.println("begun");
                return loop();
            }
        }
    }
}
