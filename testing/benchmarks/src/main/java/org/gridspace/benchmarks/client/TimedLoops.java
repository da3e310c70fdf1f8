package org.gridspace.benchmarks.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Runs the same loop on several threads for a given time, and holds the measured latencies. Each thread runs at least
 * one iteration, because on a busy machine the whole time may elapse before the thread starts.
 *
 * @param first the latencies of the first call in the loop, or of the whole loop body
 * @param second the latencies of the second call
 * @param nanos the time from the common start until the slowest thread finished
 */
record TimedLoops(LatencyHistogram first, LatencyHistogram second, long nanos) {
    /** The loop body that a thread repeats until the deadline. */
    interface Body {
        /** Runs one iteration and records the latencies of its calls. */
        void once(LatencyHistogram first, LatencyHistogram second) throws Exception;
    }

    /** Creates the loop body for each thread. */
    interface BodyFactory {
        /** Creates a loop body. Called on the thread that will run it, before the common start. */
        Body create(int thread) throws Exception;
    }

    /** Runs the loop on all threads and waits for them to finish. */
    static TimedLoops run(int threads, long millis, BodyFactory factory) throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(threads, TimedLoops::daemon);
        try {
            var ready = new CountDownLatch(threads);
            var go = new CountDownLatch(1);
            List<Future<TimedLoops>> running = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                int thread = i;
                running.add(pool.submit(() -> one(factory, thread, ready, go, millis)));
            }
            ready.await();
            go.countDown();
            var all = new TimedLoops(new LatencyHistogram(), new LatencyHistogram(), 0);
            for (Future<TimedLoops> one : running) {
                all = all.plus(one.get());
            }
            return all;
        } finally {
            pool.shutdownNow();
        }
    }

    /** Runs the body once on each thread, and returns the elapsed time in nanoseconds. */
    static long once(int threads, BodyFactory factory) throws Exception {
        return run(threads, 0, factory).nanos();
    }

    private static TimedLoops one(BodyFactory factory, int thread, CountDownLatch ready, CountDownLatch go, long millis)
            throws Exception {
        Body body;
        try {
            body = factory.create(thread);
        } finally {
            ready.countDown();
        }
        go.await();
        var first = new LatencyHistogram();
        var second = new LatencyHistogram();
        long start = System.nanoTime();
        long length = TimeUnit.MILLISECONDS.toNanos(millis);
        do {
            body.once(first, second);
        } while (System.nanoTime() - start < length);
        return new TimedLoops(first, second, System.nanoTime() - start);
    }

    private TimedLoops plus(TimedLoops other) {
        first.add(other.first);
        second.add(other.second);
        return new TimedLoops(first, second, Math.max(nanos, other.nanos));
    }

    /** Converts a count to a rate per second. */
    double perSecond(long count) {
        return count * (double) TimeUnit.SECONDS.toNanos(1) / nanos;
    }

    private static Thread daemon(Runnable task) {
        var thread = new Thread(task, "gridspace-bench-loop");
        thread.setDaemon(true);
        return thread;
    }
}
