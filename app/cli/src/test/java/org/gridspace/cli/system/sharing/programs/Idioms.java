package org.gridspace.cli.system.sharing.programs;

import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.task.SharedObject;

/** Standard idioms of concurrent programs, moved to a grid as the manual advises. */
public final class Idioms {
    private static final int ITEMS = 60;
    private static final int CAPACITY = 16;

    private Idioms() {}

    private static final class Buffer extends SharedObject {
        private final ArrayDeque<Integer> items = new ArrayDeque<>();

        synchronized void put(int item) throws InterruptedException {
            while (items.size() == CAPACITY) {
                wait();
            }
            items.add(item);
            notifyAll();
        }

        synchronized int take() throws InterruptedException {
            while (items.isEmpty()) {
                wait();
            }
            notifyAll();
            return items.remove();
        }
    }

    private static final class Flags extends SharedObject {
        volatile boolean hasStarted;
        volatile boolean mustStop;
    }

    private interface Sink {
        void put(int item) throws InterruptedException;
    }

    public static Object streamInTask(ExecutorService pool, Grid grid) throws Exception {
        return pool.submit(Idioms::countInParallel).get();
    }

    public static Object streamAsMapping(ExecutorService pool, Grid grid) {
        return pool instanceof GridExecutor job
                ? job.map(LongStream.range(0, 10_000).boxed(), n -> n % 7 == 0 ? 1L : 0L)
                        .reduce(0L, Long::sum)
                : countInParallel();
    }

    private static Long countInParallel() {
        return LongStream.range(0, 10_000).parallel().filter(n -> n % 7 == 0).count();
    }

    public static Object chainOfFutures(ExecutorService pool, Grid grid) throws Exception {
        return CompletableFuture.supplyAsync(() -> 6, pool)
                .thenApplyAsync(n -> n * 7, pool)
                .thenCombineAsync(CompletableFuture.supplyAsync(() -> 8, pool), Integer::sum, pool)
                .thenComposeAsync(n -> CompletableFuture.supplyAsync(() -> n * 2, pool), pool)
                .thenApplyAsync(n -> n / (n - 100), pool)
                .exceptionallyAsync(e -> e.getCause() instanceof ArithmeticException ? -1 : -2, pool)
                .get();
    }

    public static Object allOfFutures(ExecutorService pool, Grid grid) throws Exception {
        List<CompletableFuture<Integer>> parts = IntStream.range(0, 20)
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> i, pool).thenApplyAsync(n -> n * n, pool))
                .toList();
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenApplyAsync(
                        done -> parts.stream().mapToInt(CompletableFuture::join).sum(), pool)
                .get();
    }

    public static Object namedQueue(ExecutorService pool, Grid grid) throws Exception {
        return pipe(pool, grid == null ? new ArrayBlockingQueue<>(CAPACITY) : grid.queue("pipe", CAPACITY));
    }

    public static Object waitAndNotify(ExecutorService pool, Grid grid) throws Exception {
        var buffer = new Buffer();
        return pipe(pool, buffer::put, buffer::take);
    }

    static long pipe(ExecutorService pool, BlockingQueue<Integer> queue) throws Exception {
        return pipe(pool, queue::put, queue::take);
    }

    private static long pipe(ExecutorService pool, Sink sink, Callable<Integer> source) throws Exception {
        pool.submit(() -> {
            for (int item = ITEMS; item >= 0; item--) {
                sink.put(item);
            }
            return null;
        });
        return pool.submit(() -> {
                    long hash = 0;
                    for (int item = source.call(); item > 0; item = source.call()) {
                        hash = 31 * hash + item;
                    }
                    return hash;
                })
                .get();
    }

    public static Object stopFlag(ExecutorService pool, Grid grid) throws Exception {
        var flags = new Flags();
        var search = pool.submit(() -> {
            flags.hasStarted = true;
            while (!flags.mustStop) {
                Thread.onSpinWait();
            }
            return "stopped";
        });
        while (!flags.hasStarted) {
            Thread.onSpinWait();
        }
        flags.mustStop = true;
        return search.get();
    }
}
