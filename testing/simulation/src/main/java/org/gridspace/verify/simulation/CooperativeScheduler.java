package org.gridspace.verify.simulation;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the threads of a simulation so that only one runs at a time. A thread that has to wait runs simulation
 * events on its own stack until an event resumes some thread; if the resumed thread is the waiting one, no context
 * switch is needed. The main thread only monitors progress, because a thread that blocks on something outside the
 * simulation would block all other threads forever.
 */
final class CooperativeScheduler {
    private static final int MAX_STALLED_POLLS = 10;
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Thread main = Thread.currentThread();
    private final Runnable event;
    private final long pollNanos;
    private final AtomicLong progress = new AtomicLong();
    private volatile Thread turn = main;
    private @Nullable Thread next;
    private boolean over;
    private boolean stuck;

    /**
     * Creates a scheduler in which the calling thread is the main thread and has the turn. {@code event} runs the next
     * simulation event.
     */
    CooperativeScheduler(Runnable event) {
        this(event, POLL_NANOS);
    }

    /**
     * Creates a scheduler with a custom interval between progress checks. A shorter interval detects a stuck thread
     * sooner.
     */
    CooperativeScheduler(Runnable event, long pollNanos) {
        this.event = event;
        this.pollNanos = pollNanos;
    }

    /** Selects the thread that runs after the current event. An event can resume only one thread. */
    void resume(Thread thread) {
        next = thread;
    }

    /** Selects the main thread to run after the current event. */
    void resumeMain() {
        next = main;
    }

    /**
     * Runs the simulation until the main thread is resumed. Must be called by the main thread.
     *
     * @throws IllegalStateException if a thread does not give up its turn
     */
    void run() {
        var first = new Thread(this::leave, "simulated world");
        first.setDaemon(true);
        turn = first;
        first.start();
        watch();
    }

    /** Runs the simulation until the calling thread is resumed. Must not be called by the main thread. */
    void yieldTurn() {
        Thread me = Thread.currentThread();
        Thread following = following();
        if (following != me) {
            handTurnTo(following);
            await(me);
        }
    }

    /** Passes the turn on because the calling thread is terminating. */
    void leave() {
        handTurnTo(following());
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

    private void handTurnTo(Thread thread) {
        progress.incrementAndGet();
        turn = thread;
        LockSupport.unpark(thread);
    }

    /** Blocks until the given thread, which must be the caller, has the turn. */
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

    /**
     * Blocks the main thread until it has the turn, and throws if the other threads make no progress. It counts polls
     * instead of measuring time, so that suspending the whole JVM costs at most one poll.
     */
    private void watch() {
        long seen = progress.get();
        int stalledPolls = 0;
        boolean interrupted = false;
        while (turn != main && stalledPolls < MAX_STALLED_POLLS) {
            LockSupport.parkNanos(this, pollNanos);
            long now = progress.get();
            boolean woken = Thread.interrupted();
            interrupted |= woken;
            if (now != seen) {
                stalledPolls = 0;
            } else if (!woken) {
                stalledPolls++;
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
                + "\" is blocked outside the simulation or is in an endless loop:" + stack);
    }

    /** Stops running events. From now on, every thread that gives up its turn passes it to the main thread. */
    void end() {
        over = true;
    }

    /**
     * Returns whether a thread never gave up its turn. The other threads cannot be terminated in that case, because the
     * stuck thread may hold resources that they need.
     */
    boolean isStuck() {
        return stuck;
    }

    /**
     * Gives the turn to a waiting thread so that it terminates. Must be called by the main thread, after {@link #end}.
     *
     * @throws IllegalStateException if the thread does not terminate
     */
    void finish(Thread thread) {
        handTurnTo(thread);
        watch();
    }
}
