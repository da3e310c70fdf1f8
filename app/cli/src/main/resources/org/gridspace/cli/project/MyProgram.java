package myprogram;

import java.util.stream.IntStream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;

/** Counts primes on a grid: the grid groups the numbers into tasks, which run on any free worker. */
public class MyProgram {
    public static void main(String[] args) {
        String uri = System.getProperty("gridspace.uri"); // set by "gridspace run"
        try (Grid grid = uri == null ? Grid.local(2) : Grid.connect(uri)) {
            System.out.println("Primes below 2,000,000: " + countPrimes(grid, 2_000_000));
        }
    }

    static long countPrimes(Grid grid, int limit) {
        try (GridExecutor pool = grid.executor("my-program")) {
            var numbers = IntStream.range(0, limit).boxed();
            return pool.map(numbers, number -> isPrime(number) ? 1L : 0L).reduce(0L, Long::sum);
        }
    }

    static boolean isPrime(int number) {
        return number > 1 && IntStream.rangeClosed(2, (int) Math.sqrt(number)).noneMatch(i -> number % i == 0);
    }
}
