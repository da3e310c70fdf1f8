package org.gridspace.cli.system.sharing.programs;

import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.grid.Grid;

/** Standard idioms of concurrent programs, left as they were written for threads. */
public final class UnportedIdioms {
    private UnportedIdioms() {}

    public static Object array(ExecutorService pool, Grid grid) throws Exception {
        var results = new int[2];
        sumOfBoth(pool, () -> results[0] = 1, () -> results[1] = 2);
        return Arrays.toString(results);
    }

    public static Object counter(ExecutorService pool, Grid grid) throws Exception {
        var next = new AtomicInteger();
        Callable<Integer> adder = () -> {
            int sum = 0;
            for (int i = next.getAndIncrement(); i < 1000; i = next.getAndIncrement()) {
                sum += i;
            }
            return sum;
        };
        return sumOfBoth(pool, adder, adder);
    }

    public static Object latch(ExecutorService pool, Grid grid) throws Exception {
        var done = new CountDownLatch(2);
        pool.submit(done::countDown);
        pool.submit(done::countDown);
        done.await();
        return "done";
    }

    public static Object queue(ExecutorService pool, Grid grid) throws Exception {
        return Idioms.pipe(pool, new ArrayBlockingQueue<>(16));
    }

    public static Object barrier(ExecutorService pool, Grid grid) throws Exception {
        var barrier = new CyclicBarrier(2);
        return sumOfBoth(pool, barrier::await, barrier::await);
    }

    public static Object stopFlag(ExecutorService pool, Grid grid) throws Exception {
        var mustStop = new AtomicBoolean();
        Future<String> search = pool.submit(() -> {
            while (!mustStop.get()) {
                TimeUnit.MILLISECONDS.sleep(5);
            }
            return "stopped";
        });
        mustStop.set(true);
        return search.get();
    }

    public static Object futureAsInput(ExecutorService pool, Grid grid) throws Exception {
        Future<Integer> input = pool.submit(() -> 6);
        return pool.submit(() -> input.get() * 7).get();
    }

    public static Object incompleteFutureAsInput(ExecutorService pool, Grid grid) throws Exception {
        var input = new CompletableFuture<Integer>();
        var product = CompletableFuture.supplyAsync(() -> input.join() * 7, pool);
        input.complete(6);
        return product.get();
    }

    private static int sumOfBoth(ExecutorService pool, Callable<Integer> first, Callable<Integer> second)
            throws Exception {
        Future<Integer> one = pool.submit(first);
        Future<Integer> other = pool.submit(second);
        return one.get() + other.get();
    }
}
