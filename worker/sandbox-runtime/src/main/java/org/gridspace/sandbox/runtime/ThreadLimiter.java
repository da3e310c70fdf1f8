package org.gridspace.sandbox.runtime;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.gridspace.child.LimitReached;

/**
 * Enforces a job's thread limit by counting all threads that it has created and that have not terminated, whether or
 * not they were started. A job cannot exceed the limit by creating threads first and starting them later, or by
 * creating them concurrently. Thread-safe.
 *
 * <p>A thread is counted before its constructor returns. A thread that is never started is counted until it is garbage
 * collected.
 */
final class ThreadLimiter {
    private final int maxThreads;
    private final List<WeakReference<Thread>> threads = new ArrayList<>(); // Guarded by this.

    /** @param maxThreads the maximum number of threads, including the task thread */
    ThreadLimiter(int maxThreads) {
        this.maxThreads = maxThreads;
    }

    /**
     * Counts a thread that is not running, unless it is already counted or has terminated.
     *
     * @return whether this call counted the thread
     * @throws LimitReached if the job has reached its thread limit
     */
    synchronized boolean add(Thread thread) {
        if (hasEnded(thread) || isCounted(thread)) {
            return false;
        }
        if (!isBelowLimit()) {
            System.gc(); // Collects unreachable threads that were never started.
            if (!isBelowLimit()) {
                throw new LimitReached("threads", "the policy limits a job to " + (maxThreads - 1) + " threads");
            }
        }
        return threads.add(new WeakReference<>(thread));
    }

    private boolean isCounted(Thread thread) {
        for (WeakReference<Thread> each : threads) {
            if (each.refersTo(thread)) {
                return true;
            }
        }
        return false;
    }

    private boolean isBelowLimit() {
        for (Iterator<WeakReference<Thread>> each = threads.iterator(); each.hasNext(); ) {
            Thread thread = each.next().get();
            if (thread == null || hasEnded(thread)) {
                each.remove();
            }
        }
        return threads.size() < maxThreads;
    }

    private static boolean hasEnded(Thread thread) {
        return !thread.isAlive()
                && usesStandardGetState(thread.getClass())
                && thread.getState() == Thread.State.TERMINATED;
    }

    /** Returns whether the thread class uses the JDK's {@code getState} rather than an override from the job. */
    private static boolean usesStandardGetState(Class<?> type) {
        return Privileged.get(() -> {
            try {
                return type.getMethod("getState").getDeclaringClass() == Thread.class;
            } catch (NoSuchMethodException | LinkageError e) { // The job's class refers to missing classes.
                return false;
            }
        });
    }
}
