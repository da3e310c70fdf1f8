package org.gridspace.verify.simulation;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Whose turn it is. Of all threads of a simulation one runs at a time; one that has to wait lets the world go on, on its own stack, until an event
 * resumes somebody: if that is itself, no other thread was needed. The main thread only looks whether they get on: one that waits for something
 * outside the simulation would wait for ever, and all others with it.
 */
final class Turns {
    private static final int LOOKS = 10;
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Thread main = Thread.currentThread();
    private final Runnable event;
    private final long lookNanos;
    private final AtomicLong progress = new AtomicLong();
    private volatile Thread turn = main;
    private @Nullable Thread next;
    private boolean over;
    private boolean stuck;

    /** The turn is the calling thread's, who is the main one; {@code event} lets the next thing happen. */
    Turns(Runnable event) {
        this(event, LOOK_NANOS);
    }

    /** One that looks more often whether the threads get on, and so gives them up sooner. */
    Turns(Runnable event, long lookNanos) {
        this.event = event;
        this.lookNanos = lookNanos;
    }

    /** This thread is to go on after the present event, which resumes nobody else. */
    void resume(Thread thread) {
        next = thread;
    }

    /** The main thread is to go on after the present event. */
    void resumeMain() {
        next = main;
    }

    /**
     * Lets the world go on until the main thread is resumed, which calls this.
     *
     * @throws IllegalStateException if a thread doesn't give its turn up
     */
    void live() {
        var first = new Thread(this::leave, "simulated world");
        first.setDaemon(true);
        turn = first;
        first.start();
        watch();
    }

    /** Lets the world go on until the calling thread, which isn't the main one, is resumed. */
    void pass() {
        Thread me = Thread.currentThread();
        Thread following = following();
        if (following != me) {
            give(following);
            await(me);
        }
    }

    /** The calling thread ends. */
    void leave() {
        give(following());
    }

    private Thread following() {
        while (next == null && !over) {
            progress.incrementAndGet();
            event.run();
        }
        Thread following = over ? main : next;
        next = null;
        return following == null ? main : following;
    }

    private void give(Thread thread) {
        progress.incrementAndGet();
        turn = thread;
        LockSupport.unpark(thread);
    }

    /** Waits for the first turn, or the next. */
    void await(Thread me) {
        boolean interrupted = false;
        while (turn != me) {
            LockSupport.park(this);
            interrupted |= Thread.interrupted();
        }
        if (interrupted) {
            me.interrupt();
        }
    }

    /** The main thread waits for its turn. Several looks, as a process that was stopped itself has missed no more than one. */
    private void watch() {
        long seen = progress.get();
        int looks = 0;
        boolean interrupted = false;
        while (turn != main && looks < LOOKS) {
            LockSupport.parkNanos(this, lookNanos);
            long now = progress.get();
            boolean woken = Thread.interrupted();
            interrupted |= woken;
            if (now != seen) {
                looks = 0;
            } else if (!woken) {
                looks++;
            }
            seen = now;
        }
        if (interrupted) {
            main.interrupt();
        }
        Thread last = turn;
        if (last != main) {
            stuck = true;
            throw stuck(last);
        }
    }

    private static IllegalStateException stuck(Thread thread) {
        String stack = Arrays.stream(thread.getStackTrace())
                .map(frame -> "\n    at " + frame)
                .collect(Collectors.joining());
        return new IllegalStateException("thread \"" + thread.getName()
                + "\" waits for something outside the simulation, or never ends what it does:" + stack);
    }

    /** The world stands still: from now on every thread that gives its turn up gives it to the main one. */
    void end() {
        over = true;
    }

    /** Whether a thread keeps the turn for ever. The others can't be ended then, since it may have what they need to end. */
    boolean isStuck() {
        return stuck;
    }

    /**
     * Lets a thread end that waits for its turn. Called by the main thread, after {@link #end}.
     *
     * @throws IllegalStateException if it doesn't
     */
    void finish(Thread thread) {
        give(thread);
        watch();
    }
}
