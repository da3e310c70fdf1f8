package org.gridspace.worker.hostile;

import org.gridspace.task.GridCallable;

/** The next one's task: computes, and tells what it finds left behind. */
public record Harmless(int number) implements GridCallable<String> {
    /** The answer of a child in which these traces are found. */
    static String expected(int number, String traces) {
        return number * 2 + " " + traces;
    }

    @Override
    public String call() {
        return expected(number, Traces.now());
    }
}
