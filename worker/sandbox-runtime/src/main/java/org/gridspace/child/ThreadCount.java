package org.gridspace.child;

import java.lang.ref.WeakReference;
import java.security.AccessController;
import java.security.PrivilegedAction;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The threads that a job has made and that haven't ended, started or not: who makes many first and starts them later, or
 * makes them on several threads at once, gets as many as who starts one after the other. Thread-safe.
 *
 * <p>Each is counted before its constructor returns. One that is never started is counted until it is collected.
 */
final class ThreadCount {
    private final int most;
    private final List<WeakReference<Thread>> made = new ArrayList<>(); // guarded by this

    /** @param most how many there may be, the task thread included */
    ThreadCount(int most) {
        this.most = most;
    }

    /**
     * Counts a thread that isn't running, unless it has been counted or has ended.
     *
     * @return whether it was counted now
     * @throws LimitReached if there are as many already
     */
    synchronized boolean add(Thread thread) {
        if (hasEnded(thread) || isCounted(thread)) {
            return false;
        }
        if (!hasRoom()) {
            System.gc(); // some may never have been started, and be forgotten
            if (!hasRoom()) {
                throw new LimitReached(
                        "threads",
                        "the policy allows a job "
                                .concat(Integer.toString(most - 1))
                                .concat(" threads"));
            }
        }
        return made.add(new WeakReference<>(thread));
    }

    private boolean isCounted(Thread thread) {
        for (WeakReference<Thread> each : made) {
            if (each.refersTo(thread)) {
                return true;
            }
        }
        return false;
    }

    private boolean hasRoom() {
        for (Iterator<WeakReference<Thread>> each = made.iterator(); each.hasNext(); ) {
            Thread thread = each.next().get();
            if (thread == null || hasEnded(thread)) {
                each.remove();
            }
        }
        return made.size() < most;
    }

    private static boolean hasEnded(Thread thread) {
        return !thread.isAlive() && isHonest(thread.getClass()) && thread.getState() == Thread.State.TERMINATED;
    }

    /** Whether it has the JDK's own {@code getState}, and not one of the job's. */
    private static boolean isHonest(Class<?> type) {
        return AccessController.doPrivileged(new PrivilegedAction<Boolean>() {
            @Override
            public Boolean run() {
                try {
                    return type.getMethod("getState").getDeclaringClass() == Thread.class;
                } catch (NoSuchMethodException | LinkageError e) { // the job's class names others that aren't there
                    return false;
                }
            }
        });
    }
}
