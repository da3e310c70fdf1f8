package org.gridspace.examples.primes;

import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.gridspace.examples.Example;
import org.gridspace.examples.ExampleArguments;
import org.gridspace.examples.ExampleOption;
import org.gridspace.examples.ProgressListener;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;

/** Implements the {@code primes} example, which counts prime numbers on a grid. */
public final class PrimesExample implements Example {
    private static final long DEFAULT_LIMIT = 1_000_000_000;
    private static final int MAX_QUORUM = 5;

    /** The amount of numbers in a task for volunteers, which takes a few minutes. */
    private static final long RANGE_LENGTH = 100_000_000_000L;

    /** Creates the example. Called by the service loader. */
    public PrimesExample() {}

    @Override
    public String name() {
        return "primes";
    }

    @Override
    public String summary() {
        return "Count the prime numbers up to a limit.";
    }

    @Override
    public List<ExampleOption> options() {
        return List.of(
                ExampleOption.number("limit", "N", "Largest number to test. Default: 1000000000.", 0, Primes.MAX_LIMIT),
                ExampleOption.number(
                        "quorum",
                        "N",
                        "Number of owners who must agree on each result. Also turns on checkpoints and a cache. Default: none.",
                        2,
                        MAX_QUORUM));
    }

    @Override
    public int run(Grid grid, ExampleArguments arguments, PrintWriter out, ProgressListener progress)
            throws InterruptedException, ExecutionException {
        long limit = arguments.number("limit", DEFAULT_LIMIT, 0, Primes.MAX_LIMIT);
        int quorum = (int) arguments.number("quorum", 1, 2, MAX_QUORUM);
        JobOptions.Builder options = JobOptions.builder().anyWorker();
        if (quorum > 1) {
            options.quorum(quorum).checkAll().cache(name());
        }
        try (GridExecutor pool = grid.executor(name(), options.build())) {
            long count = quorum > 1
                    ? Primes.countInRanges(pool, limit, RANGE_LENGTH, progress)
                    : Primes.count(pool, limit, progress);
            out.println("primes<=" + limit + ": " + count);
        }
        return 0;
    }
}
