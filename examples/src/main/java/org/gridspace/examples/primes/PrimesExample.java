package org.gridspace.examples.primes;

import java.io.PrintWriter;
import java.util.List;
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
        return List.of(ExampleOption.number(
                "limit", "N", "Largest number to test. Default: 1000000000.", 0, Primes.MAX_LIMIT));
    }

    @Override
    public int run(Grid grid, ExampleArguments arguments, PrintWriter out, ProgressListener progress) {
        long limit = arguments.number("limit", DEFAULT_LIMIT, 0, Primes.MAX_LIMIT);
        try (GridExecutor pool =
                grid.executor(name(), JobOptions.builder().anyWorker().build())) {
            out.println("primes<=" + limit + ": " + Primes.count(pool, limit, progress));
        }
        return 0;
    }
}
