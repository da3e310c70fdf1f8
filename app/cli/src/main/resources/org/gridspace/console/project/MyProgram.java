package myprogram;

import java.util.stream.Stream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;

/** A master: it divides its work into tasks, which run wherever a worker is free, and adds up what comes back. */
public class MyProgram {
    public static void main(String[] args) {
        String uri = System.getProperty("gridspace.uri"); // gridspace run sets it
        try (Grid grid = uri == null ? Grid.local(2) : Grid.connect(uri)) {
            System.out.println("Primes below 2,000,000: " + countPrimes(grid, 2_000_000));
        }
    }

    static long countPrimes(Grid grid, int limit) {
        try (GridExecutor pool = grid.executor("my-program")) {
            Stream<GridFuture<Long>> done = pool.submitAll(Range.below(limit).map(range -> () -> range.countPrimes()));
            return done.mapToLong(GridFuture::join).sum();
        }
    }
}
