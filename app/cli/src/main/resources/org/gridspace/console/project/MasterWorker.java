package myprogram;

import static org.gridspace.client.TypedSpace.FOREVER;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.TypedTransaction;
import org.gridspace.grid.Grid;

/**
 * The same count without tasks. A master and its workers know nothing of each other, only what lies between them in a
 * space: ranges to count, a total that all of them share, and a token. Here the workers are threads; they could be
 * programs on other machines.
 */
public class MasterWorker {
    /** The shared object. */
    record Total(long primes, int rangesLeft) {}

    /** There is one. Whoever has taken it may change the total; the others wait until it is back. */
    record Token(String guards) {}

    public static void main(String[] args) throws Exception {
        try (Grid grid = Grid.inProcess()) {
            TypedSpace space = grid.typedSpace();
            ExecutorService workers = Executors.newFixedThreadPool(2);
            workers.submit(() -> work(space));
            workers.submit(() -> work(space));
            System.out.println("Primes below 2,000,000: " + countPrimes(space, 2_000_000));
            workers.shutdown();
        }
    }

    /** The master: writes what is to be done, and waits until nothing of it is left. */
    static long countPrimes(TypedSpace space, int limit) throws InterruptedException {
        List<Range> ranges = Range.below(limit).toList();
        space.write(new Total(0, ranges.size()), FOREVER);
        space.write(new Token("total"), FOREVER);
        space.writeAll(ranges, FOREVER);

        Total total = space.take(Query.of(Total.class).where("rangesLeft").is(0), FOREVER).orElseThrow();
        space.take(Query.of(Token.class), FOREVER);
        space.write(Range.END, FOREVER);
        return total.primes();
    }

    /** A worker: waits for ranges and counts them, until it finds the end. Returns how many it has counted. */
    static int work(TypedSpace space) throws InterruptedException {
        int counted = 0;
        while (true) {
            try (TypedTransaction step = space.begin(Duration.ofMinutes(1))) { // all of it or, if it fails, nothing
                TypedSpace inside = step.space();
                Optional<Range> range = inside.take(Query.of(Range.class), Duration.ofSeconds(30));
                if (range.isEmpty()) {
                    continue; // the master may only be starting
                }
                if (range.get().equals(Range.END)) {
                    return counted; // without a commit it goes back, and the next worker finds it
                }
                long primes = range.get().countPrimes();

                Token token = inside.take(Query.of(Token.class), FOREVER).orElseThrow();
                Total total = inside.take(Query.of(Total.class), FOREVER).orElseThrow();
                inside.write(new Total(total.primes() + primes, total.rangesLeft() - 1), FOREVER);
                inside.write(token, FOREVER);
                step.commit();
                counted++;
            }
        }
    }
}
