package org.gridspace.benchmarks.client;

import org.gridspace.task.SharedObject;

/** What a program would write that counts with several threads. {@link SharedRoot} loads it woven. */
public final class Tally extends SharedObject implements Tallying {
    private static final long serialVersionUID = 1L;

    private long number;

    @Override
    public synchronized void up() {
        number++;
    }

    @Override
    public synchronized long read() {
        return number;
    }
}
