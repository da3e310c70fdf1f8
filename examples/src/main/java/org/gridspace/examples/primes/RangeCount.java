package org.gridspace.examples.primes;

import java.io.Serializable;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobSpace;

/**
 * A long task that counts the primes in a range, and saves a checkpoint after each hundredth of it. Immutable.
 *
 * @param from the start of the range, inclusive
 * @param to the end of the range, exclusive
 */
record RangeCount(long from, long to) implements GridCallable<Long> {
    private static final int STEPS = 100;

    /** The checkpoint: the range has {@code count} primes below {@code next}. */
    private record Position(long next, long count) implements Serializable {}

    @Override
    public Long call() {
        JobSpace job = JobSpace.current();
        int[] primes = BasePrimes.upTo(BasePrimes.integerSqrt(to));
        long step = Math.ceilDiv(to - from, STEPS);
        Position at = job.<Position>restore().orElse(new Position(from, 0));
        while (at.next < to) {
            long next = Math.min(at.next + step, to);
            at = new Position(next, at.count + Sieve.count(at.next, next, primes));
            job.checkpoint(at);
        }
        return at.count;
    }
}
