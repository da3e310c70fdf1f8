package myprogram;

import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A unit of work for {@link MasterWorker}: the numbers between {@code from} (inclusive) and {@code to} (exclusive). */
record Range(int from, int to) {
    private static final int SIZE = 100_000;

    /** Splits the numbers below {@code limit} into ranges. */
    static Stream<Range> below(int limit) {
        return IntStream.iterate(0, from -> from < limit, from -> from + SIZE)
                .mapToObj(from -> new Range(from, Math.min(from + SIZE, limit)));
    }

    long countPrimes() {
        if (to < from) {
            throw new IllegalArgumentException(this + " ends before it starts");
        }
        return IntStream.range(from, to).filter(MyProgram::isPrime).count();
    }
}
