package org.gridspace.worker.sandbox;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;

/**
 * The thread that ends what takes too long. Callers read their child's reply themselves, which costs no hand-off but
 * can't be interrupted; so this thread looks at all calls in progress every 10 ms and kills the child of one that is
 * over its time, over its processor time, or whose caller was interrupted. It rests while there are none, but for a rare
 * look at children whose tasks may have left threads behind. What may have to wait for a child is done by a second thread.
 * Thread-safe.
 */
final class Watch implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Watch.class.getName());
    private static final long TICK_NANOS = 10_000_000;
    private static final int TICKS_BEFORE_REST = 100;

    private final Set<Child> children = ConcurrentHashMap.newKeySet();
    private final Thread thread = new Thread(this::watch, "gridspace-sandbox-watch");
    private final ExecutorService pulse = Executors.newSingleThreadExecutor(work -> {
        Thread pulsing = new Thread(work, "gridspace-sandbox-pulse");
        pulsing.setDaemon(true);
        return pulsing;
    });
    private long restNanos; // confined to the thread
    private volatile boolean resting;
    private volatile boolean ending;
    private volatile boolean closed;

    Watch() {
        thread.setDaemon(true);
        thread.start();
    }

    /** Looks after a child from now on; kills one that comes too late. */
    void add(Child child) {
        children.add(child);
        if (ending) {
            child.close();
        }
    }

    /** Forgets a child. */
    void remove(Child child) {
        children.remove(child);
    }

    /** Does what the watch itself must not wait for. */
    void elsewhere(Runnable work) {
        try {
            pulse.execute(work);
        } catch (RejectedExecutionException e) {
            LOG.log(Level.TRACE, "closed: nobody asks for a heartbeat any more");
        }
    }

    /** Kills every child that is still known, or comes later. */
    void closeChildren() {
        ending = true;
        for (Child child : children) {
            child.close();
        }
    }

    /** A call has begun; cheap while the thread is awake. */
    void wake() {
        if (resting) {
            resting = false;
            LockSupport.unpark(thread);
        }
    }

    private void watch() {
        int quiet = 0;
        while (!closed) {
            quiet = look() ? 0 : quiet + 1;
            if (quiet < TICKS_BEFORE_REST) {
                LockSupport.parkNanos(this, TICK_NANOS);
            } else if (rest()) {
                quiet = 0;
            }
        }
    }

    /**
     * Announces the rest before the last look, so that a call which begins meanwhile is either seen or wakes us. Returns whether there
     * was one: otherwise it was time to look at what children do without being asked.
     */
    private boolean rest() {
        resting = true;
        boolean called = look();
        if (!called && !closed) {
            LockSupport.parkNanos(this, restNanos);
            called = !resting;
        }
        resting = false;
        return called;
    }

    private boolean look() {
        long now = System.nanoTime();
        boolean busy = false;
        restNanos = Long.MAX_VALUE;
        for (Child child : children) {
            busy |= child.look(now);
            restNanos = Math.min(restNanos, child.lookBetween(now));
        }
        return busy;
    }

    @Override
    public void close() {
        closed = true;
        pulse.shutdown();
        LockSupport.unpark(thread);
    }
}
