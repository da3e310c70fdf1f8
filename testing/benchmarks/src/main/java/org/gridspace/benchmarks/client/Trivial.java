package org.gridspace.benchmarks.client;

import org.gridspace.task.GridCallable;

/**
 * A task that does next to nothing.
 *
 * @param number what it returns the double of
 */
record Trivial(int number) implements GridCallable<Integer> {
    @Override
    public Integer call() {
        return 2 * number;
    }
}
