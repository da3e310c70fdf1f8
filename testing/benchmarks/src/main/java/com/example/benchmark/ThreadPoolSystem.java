package com.example.benchmark;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Runs tasks on two threads of this process. This baseline is the best performance that a grid with two workers could
 * reach.
 */
public final class ThreadPoolSystem implements TaskSystem {
    private static final int THREADS = 2;

    private final ExecutorService pool = Executors.newFixedThreadPool(THREADS);
    private final List<ExecutorService> holders =
            Stream.generate(Executors::newSingleThreadExecutor).limit(THREADS).toList();
    private int held;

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

    @Override
    public long mapAndReduce(int count, int seeds, int iterations) {
        return onTwoThreads(() -> LongStream.range(0, count)
                .parallel()
                .map(n -> Kernels.spin(n % seeds, iterations))
                .sum());
    }

    @Override
    public long[][] kMeans(long[][] points, int rounds) {
        return onTwoThreads(() -> KMeans.inParallel(points, rounds));
    }

    @Override
    public <T> Holder<T> hold(Task<T> factory) {
        ExecutorService thread = holders.get(held++ % THREADS);
        Future<T> value = thread.submit(factory);
        return new Holder<>() {
            @Override
            public <R> Future<R> update(Call<T, R> call) {
                return thread.submit(() -> call.apply(value.get()));
            }
        };
    }

    @Override
    public long search(int count, int seeds, int iterations) {
        return onTwoThreads(() -> search(0, count, seeds, iterations));
    }

    private static long search(int from, int to, int seeds, int iterations) {
        if (to - from == 1) {
            return Kernels.spin(from % seeds, iterations);
        }
        int middle = (from + to) / 2;
        ForkJoinTask<Long> firstHalf = ForkJoinTask.adapt(() -> search(from, middle, seeds, iterations))
                .fork();
        return search(middle, to, seeds, iterations) + firstHalf.join();
    }

    /** Runs parallel streams in a pool of their own, so that they have two threads on every machine. */
    private static <T> T onTwoThreads(Callable<T> streams) {
        var threads = new ForkJoinPool(THREADS);
        try {
            return threads.submit(streams).join();
        } finally {
            threads.shutdown();
        }
    }

    @Override
    public void close() {
        pool.shutdownNow();
        holders.forEach(ExecutorService::shutdownNow);
    }
}
