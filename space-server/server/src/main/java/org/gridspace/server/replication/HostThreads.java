package org.gridspace.server.replication;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The threads on which a host does for its logs what is due, or may take a while. None is there before it is needed. Thread-safe. */
final class HostThreads {
    private static final System.Logger LOG = System.getLogger(HostThreads.class.getName());
    private static final long END_SECONDS = 10;

    private final AtomicInteger made = new AtomicInteger();
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, this::newThread);
    private final ExecutorService background = Executors.newCachedThreadPool(this::newThread);

    HostThreads() {
        timer.setRemoveOnCancelPolicy(true);
    }

    /** One that nobody waits for at the end. */
    Thread newThread(Runnable task) {
        var thread = new Thread(task, "gridspace-replication-" + made.incrementAndGet());
        thread.setDaemon(true);
        return thread;
    }

    Executor background() {
        return background;
    }

    /** Runs a task after that time, unless they have ended. */
    void after(long millis, Runnable task) {
        try {
            timer.schedule(task, millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.TRACE, "the host has closed", e);
        }
    }

    /** Runs a task that may take long; false if they have ended. */
    boolean inBackground(Runnable task) {
        try {
            background.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /** Interrupts what runs, and begins nothing more. */
    void abandon() {
        timer.shutdownNow();
        background.shutdownNow();
    }

    /** Begins nothing more; answers whether what runs has ended in time. */
    boolean end() {
        timer.shutdownNow();
        background.shutdown();
        try {
            return background.awaitTermination(END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
