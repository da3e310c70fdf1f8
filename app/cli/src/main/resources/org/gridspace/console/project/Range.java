package myprogram;

import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A unit of work for {@link MasterWorker}: the numbers between {@code from} (inclusive) and {@code to} (exclusive). */
record Range(int from, int to) {
    /** The end marker, which tells workers to stop. */
    static final Range END = new Range(0, 0);

    private static final int SIZE = 100_000;

    /** Splits the numbers below {@code limit} into ranges. */
    static Stream<Range> below(int limit) {
        return IntStream.iterate(0, from -> from < limit, from -> from + SIZE)
                .mapToObj(from -> new Range(from, Math.min(from + SIZE, limit)));
    }

    long countPrimes() {
        return IntStream.range(from, to).filter(MyProgram::isPrime).count();
    }
}
