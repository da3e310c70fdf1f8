package org.gridspace.benchmarks.client;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;

/**
 * Measures how fast threads can be woken. One thread wakes a number of other threads (the setting {@code threads}),
 * which immediately park again; the last of them wakes the first thread. This repeats for {@code millis} milliseconds.
 * The rate is an upper bound for blocking calls from several threads over one connection, because each call ends with a
 * wake-up.
 */
final class WakeUpWorkload implements Workload {
    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) {
        int threads = request.getInt("threads");
        long length = TimeUnit.MILLISECONDS.toNanos(request.get("millis"));
        var asleep = new AtomicInteger();
        Thread waker = Thread.currentThread();
        List<Sleeper> sleepers = Stream.generate(() -> new Sleeper(asleep, threads, waker))
                .limit(threads)
                .toList();
        sleepers.forEach(Thread::start);
        long rounds = 0;
        long start = System.nanoTime();
        long nanos;
        do {
            awaitAll(asleep, threads);
            asleep.set(0);
            sleepers.forEach(Sleeper::wake);
            rounds++;
            nanos = System.nanoTime() - start;
        } while (nanos < length);
        awaitAll(asleep, threads);
        sleepers.forEach(Sleeper::finish);
        return Map.of(MeasuredQuantity.WAKE_UPS, rounds * threads * (double) TimeUnit.SECONDS.toNanos(1) / nanos);
    }

    private static void awaitAll(AtomicInteger asleep, int threads) {
        while (asleep.get() < threads) {
            LockSupport.park();
        }
    }

    /** A thread that signals that it is about to park, and then parks until it is woken. */
    private static final class Sleeper extends Thread {
        private final AtomicInteger asleep;
        private final int all;
        private final Thread waker;
        private volatile boolean woken;
        private volatile boolean ended;

        Sleeper(AtomicInteger asleep, int all, Thread waker) {
            super("gridspace-bench-sleeper");
            setDaemon(true);
            this.asleep = asleep;
            this.all = all;
            this.waker = waker;
        }

        @Override
        public void run() {
            while (!ended) {
                woken = false;
                if (asleep.incrementAndGet() == all) {
                    LockSupport.unpark(waker);
                }
                while (!woken) {
                    LockSupport.park();
                }
            }
        }

        void wake() {
            woken = true;
            LockSupport.unpark(this);
        }

        void finish() {
            ended = true;
            wake();
        }
    }
}
