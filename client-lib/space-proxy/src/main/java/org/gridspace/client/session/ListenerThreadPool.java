package org.gridspace.client.session;

import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.DaemonThreads;

/**
 * Runs event listeners in a thread pool that the whole process shares, so that one limit applies regardless of the
 * number of spaces. A thread is started when there is work and no thread is idle, and exits after 10 idle seconds. A
 * listener that hangs occupies one of {@value #MAX_THREADS} threads, so other listeners are delayed only when all of
 * these threads hang. Thread-safe.
 */
final class ListenerThreadPool {
    /** Maximum number of listeners that run concurrently. */
    static final int MAX_THREADS = 128;

    private static final long IDLE_SECONDS = 10;
    private static final ListenerThreadPool SHARED = new ListenerThreadPool();

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            0,
            MAX_THREADS,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new HandoffQueue(),
            DaemonThreads.numbered("gridspace-events"),
            (task, pool) -> ((HandoffQueue) pool.getQueue()).put(task));
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, DaemonThreads.named("gridspace-event-retries"));

    private ListenerThreadPool() {
        timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    static ListenerThreadPool shared() {
        return SHARED;
    }

    /** Runs a task as soon as a thread is available. */
    void run(Runnable task) {
        threads.execute(task);
    }

    /** Runs a task after the given delay. */
    void runLater(Runnable task, long millis) {
        timer.schedule(() -> run(task), millis, TimeUnit.MILLISECONDS);
    }

    /**
     * A queue that accepts a task only if a thread is waiting for one. Otherwise the pool starts another thread, up to
     * its limit.
     */
    private static final class HandoffQueue extends LinkedTransferQueue<Runnable> {
        private static final long serialVersionUID = 1L;

        @Override
        public boolean offer(Runnable task) {
            return tryTransfer(task);
        }

        @Override
        public void put(Runnable task) {
            if (!super.offer(task)) {
                throw new RejectedExecutionException();
            }
        }
    }
}
