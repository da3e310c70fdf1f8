package org.gridspace.benchmarks.client;

import java.util.HashMap;
import java.util.Map;
import org.gridspace.task.GridCallable;

/**
 * A task that computes: a third of its time whole numbers (primes by division), a third floating point (the Mandelbrot set), a third
 * objects (words counted in a map). The same class runs in a sandbox and in a plain JVM.
 *
 * @param size how much of it; 1 is about a hundredth of a second
 */
public record Crunch(int size) implements GridCallable<Long> {
    private static final int PRIMES = 3_000;
    private static final int FIRST = 100_000_001;
    private static final int POINTS = 60;
    private static final int ITERATIONS = 500;
    private static final double ESCAPED = 4;
    private static final int WORDS = 30_000;
    private static final int KINDS = 997;

    @Override
    public Long call() {
        long sum = 0;
        for (int i = 0; i < size; i++) {
            sum += primes(FIRST + i * PRIMES) + mandelbrot(i) + words(i);
        }
        return sum;
    }

    private static long primes(int from) {
        int count = 0;
        for (int n = from | 1; n < from + PRIMES; n += 2) {
            count += isPrime(n) ? 1 : 0;
        }
        return count;
    }

    private static boolean isPrime(int n) {
        for (int d = 3; d * d <= n; d += 2) {
            if (n % d == 0) {
                return false;
            }
        }
        return true;
    }

    private static long mandelbrot(int row) {
        long sum = 0;
        for (int y = 0; y < POINTS; y++) {
            for (int x = 0; x < POINTS; x++) {
                sum += escape(-2 + 3.0 * x / POINTS, -1 + 2.0 * (y + row * 1e-6) / POINTS);
            }
        }
        return sum;
    }

    private static int escape(double re, double im) {
        double x = 0;
        double y = 0;
        int n = 0;
        while (n < ITERATIONS && x * x + y * y < ESCAPED) {
            double next = x * x - y * y + re;
            y = 2 * x * y + im;
            x = next;
            n++;
        }
        return n;
    }

    private static long words(int seed) {
        Map<String, Integer> counts = new HashMap<>();
        for (int i = 0; i < WORDS; i++) {
            counts.merge(Integer.toString((seed + i) % KINDS), 1, Integer::sum);
        }
        return counts.size();
    }
}
