package org.gridspace.grid.executor;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.gridspace.failure.GridUnavailable;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the JVM running after a job has been shut down, until its tasks and their callbacks have finished, as the
 * threads of a thread pool would. The job's callbacks must run through this executor. Thread-safe.
 */
public final class JvmKeepAlive implements Executor {
    private final Executor callbacks;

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

    /** Starts a non-daemon thread that waits for the job. Has no effect after the first call or {@link #release}. */
    public synchronized void untilTerminated(ExecutorService job, String name) {
        if (waiter == null && !isReleased) {
            waiter = Executors.defaultThreadFactory().newThread(() -> await(job)); // never a daemon
            waiter.setName("gridspace-waiting-for-job-" + name);
            waiter.start();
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
        } catch (GridUnavailable reportedToTheProgram) {
            return; // the job has ended, and the program's own wait throws this
        }
    }

    /** Lets the JVM exit without waiting for the job. */
    public synchronized void release() {
        isReleased = true;
        if (waiter != null) {
            waiter.interrupt();
        }
    }
}
