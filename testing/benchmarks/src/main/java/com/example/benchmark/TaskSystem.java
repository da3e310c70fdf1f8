package com.example.benchmark;

import java.io.Serializable;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;

/**
 * The interface through which the benchmark program submits tasks to a system with two workers. Confined to one thread.
 */
public interface TaskSystem extends AutoCloseable {
    /** A task that every system can send to its workers. */
    interface Task<T> extends Callable<T>, Serializable {}

    /** A function that every system can send to its workers. */
    interface Call<T, R> extends Function<T, R>, Serializable {}

    /** A value that stays on one worker, where its calls run one at a time. */
    interface Holder<T> extends AutoCloseable {
        /** Starts a call that leaves the value unchanged. */
        default <R> Future<R> read(Call<T, R> call) {
            return update(call);
        }

        /** Starts a call that may change the value. */
        <R> Future<R> update(Call<T, R> call);

        @Override
        default void close() {}
    }

    /** Starts a task. */
    <T> Future<T> submit(Task<T> task);

    /**
     * Distributes the data in the way that the system's manual recommends.
     *
     * @return a factory for the task that computes {@link Kernels#sliceSum} for a given slice
     */
    IntFunction<Task<Double>> broadcast(double[] data);

    /** Returns the sum of {@code Kernels.spin(n % seeds, iterations)} for all {@code n} below {@code count}. */
    default long mapAndReduce(int count, int seeds, int iterations) {
        throw new UnsupportedOperationException("this system cannot map");
    }

    /** Maps the numbers below {@code count} to their squares and adds them up. A batch size of 0 means automatic. */
    default long sumSquares(int count, int batchSize) {
        throw new UnsupportedOperationException("this system cannot map");
    }

    /** Returns the centers that {@link KMeans} finds for the points in the given number of rounds. */
    default long[][] kMeans(long[][] points, int rounds) {
        throw new UnsupportedOperationException("this system cannot map");
    }

    /** Squares each number below {@code count} in a task of its own, and delivers the results in any order. */
    default void streamSquares(int count, LongConsumer results) {
        throw new UnsupportedOperationException("this system cannot submit a stream of tasks");
    }

    /** Creates a value on a worker. */
    default <T> Holder<T> hold(Task<T> factory) {
        throw new UnsupportedOperationException("this system keeps no values on its workers");
    }

    /** Returns the sum of {@code Kernels.spin(n % seeds, iterations)} below {@code count}, by halving the range recursively. */
    default long search(int count, int seeds, int iterations) throws InterruptedException, ExecutionException {
        throw new UnsupportedOperationException("this system has no subtasks");
    }

    @Override
    void close();
}
