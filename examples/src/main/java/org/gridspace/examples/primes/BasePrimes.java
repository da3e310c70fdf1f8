package org.gridspace.examples.primes;

import java.util.Arrays;

/** Computes the small primes whose multiples {@link Sieve} crosses out. Stateless. */
final class BasePrimes {
    /** The smallest prime in the list. The sieve handles smaller odd primes with a precomputed pattern. */
    private static final int FIRST = 17;

    private BasePrimes() {}

    /** Returns the square root of the number, rounded down. */
    static int integerSqrt(long number) {
        long integerSqrt = (long) Math.sqrt((double) number);
        while (integerSqrt * integerSqrt > number) {
            integerSqrt--;
        }
        while ((integerSqrt + 1) * (integerSqrt + 1) <= number) {
            integerSqrt++;
        }
        return (int) integerSqrt;
    }

    /** Returns the primes from {@value #FIRST} up to and including {@code limit}. */
    static int[] upTo(int limit) {
        long[] composite = new long[limit / 128 + 1]; // bit i represents 2 * i + 1
        int[] primes = new int[16];
        int count = 0;
        for (int number = 3; number <= limit; number += 2) {
            if ((composite[number >>> 7] & 1L << (number >>> 1)) != 0) {
                continue;
            }
            for (long multiple = (long) number * number; multiple <= limit; multiple += 2L * number) {
                composite[(int) (multiple >>> 7)] |= 1L << (multiple >>> 1);
            }
            if (number >= FIRST) {
                if (count == primes.length) {
                    primes = Arrays.copyOf(primes, 2 * count);
                }
                primes[count++] = number;
            }
        }
        return Arrays.copyOf(primes, count);
    }
}
