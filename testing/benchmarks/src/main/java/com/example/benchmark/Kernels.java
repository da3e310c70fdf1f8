package com.example.benchmark;

import java.util.concurrent.locks.LockSupport;

/** The computations that the benchmark's tasks perform. Stateless. */
public final class Kernels {
    /** The number of slices in the large input. */
    static final int SLICES = 200;

    /** The number of doubles in a slice. All slices together have 20 MB. */
    static final int SLICE_LENGTH = 12_500;

    private Kernels() {}

    /** Keeps a processor busy for a time that is proportional to {@code iterations}. Never returns 0. */
    static long spin(long seed, int iterations) {
        long x = seed + 1;
        for (int i = 0; i < iterations; i++) {
            x ^= x << 13;
            x ^= x >>> 7;
            x ^= x << 17;
        }
        return x;
    }

    /** Occupies a slot for the given time without using a processor, and returns that time. */
    static long block(long nanos) {
        long end = System.nanoTime() + nanos;
        for (long left = nanos; left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
        return nanos;
    }

    /** Returns the result of {@link #spin} and the elapsed time in nanoseconds. */
    static long[] timedSpin(long seed, int iterations) {
        long start = System.nanoTime();
        long result = spin(seed, iterations);
        return new long[] {result, System.nanoTime() - start};
    }

    /** Returns the sum of one slice of the large input. */
    public static double sliceSum(double[] data, int slice) {
        double sum = 0;
        for (int i = slice * SLICE_LENGTH; i < (slice + 1) * SLICE_LENGTH; i++) {
            sum += data[i];
        }
        return sum;
    }

    /** Returns consecutive whole numbers, starting with {@code first}. */
    static double[] ramp(long first, int length) {
        double[] values = new double[length];
        for (int i = 0; i < length; i++) {
            values[i] = (double) (first + i);
        }
        return values;
    }

    /** Returns whether the values equal {@code ramp(first, length)}. */
    static boolean isRamp(double[] values, long first, int length) {
        for (int i = 0; i < values.length; i++) {
            if (values[i] != (double) (first + i)) {
                return false;
            }
        }
        return values.length == length;
    }

    static double[] plusOne(double[] values) {
        double[] next = new double[values.length];
        for (int i = 0; i < next.length; i++) {
            next[i] = values[i] + 1;
        }
        return next;
    }
}
