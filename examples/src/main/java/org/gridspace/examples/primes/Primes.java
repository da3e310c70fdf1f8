package org.gridspace.examples.primes;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.gridspace.examples.ProgressListener;
import org.gridspace.grid.GridExecutor;

/**
 * Counts primes in parallel: maps each block of numbers to its count of primes, and adds up the counts. The grid
 * decides how many blocks go into one task. Runs in the program that submits the tasks. Stateless and thread-safe.
 */
public final class Primes {
    /** The largest supported limit. Above it, the base primes of a task would use too much of a worker's memory. */
    public static final long MAX_LIMIT = 1_000_000_000_000_000L;

    private static final long MIN_BLOCK_LENGTH = 1 << 20;

    private Primes() {}

    /**
     * Counts the primes up to and including a limit.
     *
     * @param limit the largest number to test, from 0 to {@link #MAX_LIMIT}
     * @param progress receives the number of finished blocks
     * @throws org.gridspace.grid.ElementFailed if a block failed
     */
    public static long count(GridExecutor pool, long limit, ProgressListener progress) {
        requireSupported(limit);
        int root = BasePrimes.integerSqrt(limit);
        Supplier<int[]> primes = pool.broadcast(BasePrimes.upTo(root));
        // The sieve visits all primes up to the square root for each block, so a shorter block would waste time.
        long length = Math.max(MIN_BLOCK_LENGTH, 4L * root);
        long blocks = limit / length + 1;
        return pool.map(
                        LongStream.range(0, blocks).boxed(),
                        block -> Sieve.count(block * length, Math.min((block + 1) * length, limit + 1), primes.get()))
                .onProgress(now -> progress.progress(now.done(), blocks))
                .reduce(0L, Long::sum);
    }

    /**
     * Counts like {@link #count}, in long tasks that save checkpoints. The ranges do not depend on the limit, so a job with a
     * cache also reuses the results of a lower limit.
     *
     * @param rangeLength the amount of numbers that one task tests
     * @param progress receives the number of finished ranges
     */
    static long countInRanges(GridExecutor pool, long limit, long rangeLength, ProgressListener progress)
            throws InterruptedException, ExecutionException {
        requireSupported(limit);
        List<Future<Long>> ranges = new ArrayList<>();
        for (long from = 1; from <= limit; from += rangeLength) {
            ranges.add(pool.submit(new RangeCount(from, Math.min(from + rangeLength, limit + 1))));
        }
        long count = 0;
        for (int i = 0; i < ranges.size(); i++) {
            count += ranges.get(i).get();
            progress.progress(i + 1, ranges.size());
        }
        return count;
    }

    private static void requireSupported(long limit) {
        if (limit < 0 || limit > MAX_LIMIT) {
            throw new IllegalArgumentException("limit must be from 0 to " + MAX_LIMIT + ", not " + limit);
        }
    }
}
