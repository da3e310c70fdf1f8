package org.gridspace.grid.executor;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.gridspace.failure.GridException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the JVM running until the tasks of a job and their callbacks have finished, as the threads of a thread pool
 * would. Unlike those, it lets the JVM exit when an open job is idle. The job's callbacks must run through this executor. Thread-safe.
 */
public final class JvmKeepAlive implements Executor {
    /** The time between two checks of {@link #whileBusy}. Its thread stays that long, so that successive tasks need no new thread. */
    private static final long LINGER_MILLIS = 50;

    private final Executor callbacks;

    /** The thread that keeps the JVM running while an open job is busy. Modified under this object's lock. */
    private volatile @Nullable Thread guard;

    @GuardedBy("this")
    private int unfinishedCallbacks;

    @GuardedBy("this")
    private @Nullable Thread waiter;

    @GuardedBy("this")
    private boolean isReleased;

    /** @param callbacks runs the callbacks on daemon threads */
    public JvmKeepAlive(Executor callbacks) {
        this.callbacks = callbacks;
    }

    @Override
    public void execute(Runnable callback) {
        count(1);
        boolean isAccepted = false;
        try {
            callbacks.execute(() -> {
                try {
                    callback.run();
                } finally {
                    count(-1);
                }
            });
            isAccepted = true;
        } finally {
            if (!isAccepted) {
                count(-1);
            }
        }
    }

    private synchronized void count(int change) {
        unfinishedCallbacks += change;
        if (unfinishedCallbacks == 0) {
            notifyAll();
        }
    }

    /**
     * Keeps the JVM running until the job has neither tasks nor callbacks. Must be called after each submission.
     *
     * @param hasTasks must not block; a task counts until its callbacks have been passed to this executor
     */
    public void whileBusy(BooleanSupplier hasTasks, String name) {
        if (guard == null) {
            synchronized (this) {
                if (guard == null && waiter == null && !isReleased) {
                    guard = start(() -> awaitIdle(hasTasks), name);
                }
            }
        }
    }

    private static Thread start(Runnable wait, String name) {
        Thread thread = Executors.defaultThreadFactory().newThread(wait); // never a daemon
        thread.setName("gridspace-waiting-for-job-" + name);
        thread.start();
        return thread;
    }

    private void awaitIdle(BooleanSupplier hasTasks) {
        do {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LINGER_MILLIS));
        } while (staysOnGuard(hasTasks));
    }

    private synchronized boolean staysOnGuard(BooleanSupplier hasTasks) {
        guard = null; // first, so that either this check sees a new task, or its submitter starts another thread
        if (waiter == null && !isReleased && (hasTasks.getAsBoolean() || unfinishedCallbacks > 0)) {
            guard = Thread.currentThread();
        }
        return guard != null;
    }

    /** Starts a non-daemon thread that waits for the job. Has no effect after the first call or {@link #release}. */
    public synchronized void untilTerminated(ExecutorService job, String name) {
        if (waiter == null && !isReleased) {
            waiter = start(() -> await(job), name);
            LockSupport.unpark(guard);
        }
    }

    private void await(ExecutorService job) {
        try {
            awaitEnd(job);
            synchronized (this) {
                while (unfinishedCallbacks > 0) {
                    wait();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // released
        }
    }

    private static void awaitEnd(ExecutorService job) throws InterruptedException {
        try {
            job.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
        } catch (GridException reportedToTheProgram) {
            return; // the job has ended, and the program's own wait throws this
        }
    }

    /** Lets the JVM exit without waiting for the job. */
    public synchronized void release() {
        isReleased = true;
        LockSupport.unpark(guard);
        if (waiter != null) {
            waiter.interrupt();
        }
    }
}
