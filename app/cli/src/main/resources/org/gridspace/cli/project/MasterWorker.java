package myprogram;

import static org.gridspace.client.TypedSpace.FOREVER;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;

/**
 * Counts primes with the master/worker pattern. The master writes ranges to a space, and a consumer replaces each range by
 * its count. The two communicate only through the space, so they could be programs on different machines.
 */
public class MasterWorker {
    /** The number of primes in the range that starts at {@code from}. */
    record Count(int from, long primes) {}

    /** After its third failed attempt, a range is dead: it stays in the space, but no consumer gets it. */
    private static final Retry RETRY = Retry.attempts(3).backoff(Duration.ofMillis(100), Duration.ofSeconds(10));

    public static void main(String[] args) throws Exception {
        String uri = System.getProperty("gridspace.uri");
        try (Grid grid = uri == null ? Grid.local(2) : Grid.connect(uri);
                GridExecutor pool = grid.executor("my-program")) {
            startConsumer(pool);
            System.out.println("Primes below 2,000,000: " + countPrimes(grid.typedSpace(), 2_000_000));
        }
    }

    /** Counts the primes of each range in a worker's sandbox, until the pool is closed. */
    static void startConsumer(GridExecutor pool) {
        pool.consume(Query.of(Range.class), RETRY, range -> List.of(new Count(range.from(), range.countPrimes())));
    }

    /** Runs the master: writes the ranges to the space and adds up their counts. */
    static long countPrimes(TypedSpace space, int limit) throws InterruptedException {
        List<Range> ranges = Range.below(limit).toList();
        space.writeAll(ranges, FOREVER);
        long primes = 0;
        for (Range range : ranges) {
            Optional<Count> count = space.take(Query.of(Count.class).where("from").is(range.from()), Duration.ofMinutes(5));
            primes += count.orElseThrow(() -> new IllegalStateException(range + " has no count; it may be dead")).primes();
        }
        return primes;
    }
}
