package org.gridspace.benchmarks.row;

import java.io.IOException;

/** A benchmark that can be selected by name in {@code gridspace bench}. */
public interface BenchmarkRow {
    /** Returns the name that selects this row on the command line. */
    String name();

    /** Returns a one-line description for the help text. */
    String title();

    /** Runs the benchmark. If a peer fails, the runner records the reason and the other peers continue. */
    void run(RowRunner runner) throws IOException, InterruptedException;
}
