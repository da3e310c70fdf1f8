package org.gridspace.benchmarks.client;

import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/** A result entry of the master/worker benchmark. */
public final class BenchmarkResultEntry implements Entry {
    private static final long serialVersionUID = 1;

    /** The number of the task. */
    public @Nullable Integer number;

    /** A checksum of the task's payload. */
    public @Nullable Integer sum;

    /** Creates a template that matches every result. */
    public BenchmarkResultEntry() {}

    /** Creates a result. */
    BenchmarkResultEntry(int number, int sum) {
        this.number = number;
        this.sum = sum;
    }
}
