package org.gridspace.benchmarks.program;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.LongStream;

/**
 * Runs tasks on two threads of this process. This baseline is the best performance that a grid with two workers could
 * reach.
 */
public final class ThreadPoolSystem implements TaskSystem {
    private static final int THREADS = 2;

    private final ExecutorService pool = Executors.newFixedThreadPool(THREADS);

    ThreadPoolSystem() {}

    /** Runs a {@link TaskProgram}. */
    public static void main(String[] args) throws Exception {
        TaskProgram.run(new ThreadPoolSystem());
    }

    @Override
    public <T> Future<T> submit(Task<T> task) {
        return pool.submit(task);
    }

    @Override
    public IntFunction<Task<Double>> broadcast(double[] data) {
        return slice -> () -> Kernels.sliceSum(data, slice);
    }

    /** Uses a parallel stream, in a pool of its own so that it has two threads on every machine. */
    @Override
    public long mapAndReduce(int count, int seeds, int iterations) {
        var threads = new ForkJoinPool(THREADS);
        try {
            return threads.submit(() -> LongStream.range(0, count)
                            .parallel()
                            .map(n -> Kernels.spin(n % seeds, iterations))
                            .sum())
                    .join();
        } finally {
            threads.shutdown();
        }
    }

    @Override
    public void close() {
        pool.shutdownNow();
    }
}
