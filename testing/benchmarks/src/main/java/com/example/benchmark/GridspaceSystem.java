package com.example.benchmark;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.Resident;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridFile;
import org.gridspace.task.GridFunction;
import org.gridspace.task.JobSpace;
import org.gridspace.task.Subtask;

/** Runs the benchmark's tasks as one job on a Gridspace grid. */
public final class GridspaceSystem implements TaskSystem {
    private final Grid grid;
    private final GridExecutor pool;

    private GridspaceSystem(Grid grid) {
        this.grid = grid;
        pool = grid.executor("bench");
    }

    /** Runs a {@link TaskProgram} on the grid whose address is the argument, or without one on a local grid. */
    public static void main(String[] args) throws Exception {
        TaskProgram.run(new GridspaceSystem(args.length == 0 ? Grid.local(2) : Grid.connect(args[0])));
    }

    @Override
    public <T> Future<T> submit(Task<T> task) {
        return pool.submit(task);
    }

    @Override
    public IntFunction<Task<Double>> broadcast(double[] data) {
        Supplier<double[]> shared = pool.broadcast(data);
        return slice -> () -> Kernels.sliceSum(shared.get(), slice);
    }

    @Override
    public long mapAndReduce(int count, int seeds, int iterations) {
        return pool.map(LongStream.range(0, count).boxed(), n -> Kernels.spin(n % seeds, iterations))
                .reduce(0L, Long::sum);
    }

    @Override
    public long sumSquares(int count, int batchSize) {
        Stream<Long> numbers = LongStream.range(0, count).boxed();
        // Two lambdas, so that the automatic size learns nothing from the fixed batches.
        return batchSize == 0
                ? pool.map(numbers, n -> n * n).reduce(0L, Long::sum)
                : pool.map(numbers, n -> n * n).batch(batchSize).reduce(0L, Long::sum);
    }

    @Override
    public long[][] kMeans(long[][] points, int rounds) {
        return KMeans.onGrid(pool, points, rounds);
    }

    @Override
    public void streamSquares(int count, LongConsumer results) {
        Stream<GridCallable<Long>> tasks = LongStream.range(0, count).mapToObj(n -> () -> n * n);
        try (Stream<GridFuture<Long>> done = pool.submitAll(tasks)) {
            done.forEach(future -> results.accept(future.join()));
        }
    }

    @Override
    public <T> Holder<T> hold(Task<T> factory) {
        Resident<T> resident = pool.resident(factory::call);
        return new Holder<>() {
            @Override
            public <R> Future<R> read(Call<T, R> call) {
                return resident.read(call::apply);
            }

            @Override
            public <R> Future<R> update(Call<T, R> call) {
                return resident.update(call::apply);
            }

            @Override
            public void close() {
                resident.close();
            }
        };
    }

    @Override
    public long search(int count, int seeds, int iterations) throws InterruptedException, ExecutionException {
        return pool.submit(() -> search(0, count, seeds, iterations)).get();
    }

    private static long search(int from, int to, int seeds, int iterations) throws ExecutionException {
        if (to - from == 1) {
            return Kernels.spin(from % seeds, iterations);
        }
        int middle = (from + to) / 2;
        Subtask<Long> firstHalf = JobSpace.current().submit(() -> search(from, middle, seeds, iterations));
        return search(middle, to, seeds, iterations) + firstHalf.get();
    }

    /** Applies a function to files, and passes on the results in any order. */
    <R> void mapFiles(Stream<GridFile> files, GridFunction<GridFile, R> function, Consumer<R> results) {
        try (Stream<R> all = pool.map(files, function).unordered().stream()) {
            all.forEach(results);
        }
    }

    @Override
    public void close() {
        grid.close();
    }
}
