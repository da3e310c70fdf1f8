package org.gridspace.client.session;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Who reads the connection of a session. One thread at a time has the <em>turn</em>: it waits for replies, hands each to whom it
 * belongs, and passes the turn on when it has its own. A caller that is alone thus reads its own reply without a hand-off
 * between threads. The session's background thread takes the turn while there are requests that nobody waits for, and after
 * a while without calls; else the turn may be nobody's. Who waits <em>patiently</em>, for news that may be long in coming, takes the
 * turn only when nobody has used it for a millisecond: else each call's reply would be read by one thread for another.
 *
 * <p>Thread-safe. {@link #holder} and {@link #connection} change under the monitor only, in which nothing blocks; the session's
 * lock is never taken in it. What reads a connection is confined to the thread that has the turn, and the monitor hands it over.
 */
final class Reading {
    /** How long the turn is nobody's before the background thread takes it, to see if the space hangs up. */
    private static final long VACANT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long the turn is nobody's before it goes to who waits patiently. */
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Session session;
    private final Machine machine;
    private final Thread background;
    /** Callers that wait and don't have the turn, longest first. */
    private final Set<Thread> waiting = new LinkedHashSet<>();
    /** Callers that wait patiently. */
    private final Set<Thread> patient = new LinkedHashSet<>();
    /** Those of them that look again only when they are woken. */
    private final Set<Thread> asleep = new LinkedHashSet<>();

    /** Callers whose answers have come in what is being read. Confined to the thread that has the turn. */
    private final List<Thread> toWake = new ArrayList<>();

    /** Threads that send what they submit later, all at once. */
    private final Set<Thread> gathering = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Thread holder;
    private volatile @Nullable Connection connection;
    private @Nullable Throwable problem;
    private boolean used;
    private long uses;
    private long unusedSinceNanos;

    Reading(Session session, Thread background) {
        this.session = session;
        this.machine = session.machine;
        this.background = background;
        this.unusedSinceNanos = machine.nanoTime();
    }

    /** Whether the calling thread is at this moment reading, or the one that reads when nobody else does. */
    boolean isReader() {
        Thread me = Thread.currentThread();
        return me == background || me == holder;
    }

    /**
     * Waits for an answer for at most this long, {@link Long#MAX_VALUE} for ever, and reads the connection if nobody else does.
     *
     * @throws InterruptedException if the thread is interrupted and {@code interruptibly} says so; else it is interrupted again
     *     at the end
     * @throws IllegalStateException on the thread that is reading: nobody would read the answer
     */
    void await(Answer<?> answer, boolean interruptibly, long nanos) throws InterruptedException {
        Thread me = Thread.currentThread();
        if (isReader()) {
            throw new IllegalStateException("a stage that depends on an answer of the space waits for another one");
        }
        boolean interrupted = false;
        long start = machine.nanoTime();
        long left = nanos;
        answer.awaitedBy(me);
        try {
            while (!answer.isDone() && left > 0) {
                Connection mine = enter(me);
                if (mine != null) {
                    read(mine, left);
                } else {
                    flush(); // may wait for a lock, which uses up a wake-up
                    if (!answer.isDone() && holder != me) {
                        machine.park(this, left);
                    }
                }
                left = nanos == Long.MAX_VALUE ? nanos : nanos - (machine.nanoTime() - start);
                if (Thread.interrupted()) {
                    if (interruptibly) {
                        throw new InterruptedException();
                    }
                    interrupted = true;
                }
            }
        } finally {
            leave(me);
            if (interrupted) {
                me.interrupt();
            }
        }
    }

    /**
     * As {@link #await}, for an answer that may be long in coming; an interrupt ends it.
     *
     * @throws IllegalStateException as {@link #await}
     */
    void awaitPatiently(Answer<?> answer) throws InterruptedException {
        Thread me = Thread.currentThread();
        if (isReader()) {
            throw new IllegalStateException("a stage that depends on an answer of the space waits for another one");
        }
        answer.awaitedBy(me);
        try {
            flush();
            long seen = -1;
            while (!answer.isDone()) {
                long now = uses();
                Connection mine = enterPatiently(me, now == seen);
                seen = now;
                if (mine != null) {
                    read(mine, Long.MAX_VALUE);
                } else {
                    machine.park(this, isAsleep(me) ? Long.MAX_VALUE : PATIENCE_NANOS);
                }
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
        } finally {
            leave(me);
        }
    }

    private synchronized long uses() {
        return uses;
    }

    private synchronized boolean isAsleep(Thread me) {
        return asleep.contains(me);
    }

    /** Takes the turn if nobody has used it since this thread last looked. */
    private synchronized @Nullable Connection enterPatiently(Thread me, boolean isQuiet) {
        patient.add(me);
        asleep.remove(me);
        if (holder == me && (connection == null || !waiting.isEmpty() || session.needsBackground())) {
            pass();
        } else if (holder == null && connection != null && isQuiet) {
            holder = me;
        }
        if (holder != me && isQuiet) {
            asleep.add(me); // who has the turn for so long wakes it when passing that on
        }
        return holder == me ? connection : null;
    }

    /** As {@link Session#together}. */
    void together(Runnable submitting) {
        Thread me = Thread.currentThread();
        gathering.add(me);
        try {
            submitting.run();
        } finally {
            gathering.remove(me);
            Connection present = connection;
            if (present != null) {
                present.flushSoon();
            }
        }
    }

    /** There is a request that nobody waits for: it has to be sent, and somebody has to read. */
    void sendSoon(Connection target) {
        if (gathering.isEmpty() || !gathering.contains(Thread.currentThread()) || target != connection) {
            target.flushSoon();
        }
        if (holder == null) {
            synchronized (this) {
                if (holder == null) {
                    pass();
                }
            }
        }
    }

    /** Makes the background thread return from {@link #serve}. */
    void wakeBackground() {
        Connection present = connection;
        if (present != null && holder == background) {
            present.wakeUp();
        }
        machine.unpark(background);
    }

    // What follows is called by the background thread.

    /** The session is attached to a connection that is to be read. */
    synchronized void opened(Connection fresh) {
        problem = null;
        connection = fresh;
        if (holder == null || holder == background) {
            pass();
        }
    }

    /** The connection is no longer to be read. */
    synchronized void closed() {
        problem = null;
        connection = null;
        if (holder == background) {
            holder = null;
        }
    }

    /**
     * Reads if it is the background thread's turn, else waits; for at most this long.
     *
     * @throws IOException why the connection is of no more use, whoever has found out
     */
    void serve(long nanos) throws IOException {
        Connection mine = turnOfBackground();
        if (mine != null) {
            read(mine, nanos);
        } else if (!hasProblem()) {
            machine.park(this, Math.min(nanos, VACANT_NANOS));
        }
        throwProblem();
    }

    private synchronized @Nullable Connection turnOfBackground() {
        if (used) {
            used = false;
            unusedSinceNanos = machine.nanoTime();
        }
        if (holder == background && !waiting.isEmpty() && !session.needsBackground()) {
            pass();
        } else if (holder == null
                && (session.needsBackground() || machine.nanoTime() - unusedSinceNanos >= VACANT_NANOS)) {
            holder = background;
        }
        return holder == background ? connection : null;
    }

    private synchronized boolean hasProblem() {
        return problem != null;
    }

    private synchronized void throwProblem() throws IOException {
        Throwable found = problem;
        problem = null;
        if (found instanceof IOException broken) {
            throw broken;
        } else if (found != null) {
            throw new IllegalStateException("a reply could not be handed on", found);
        }
    }

    // What follows is called by any thread.

    /** Takes the turn if it is nobody's, or notes that the thread waits for it. Answers what to read if it has the turn. */
    private synchronized @Nullable Connection enter(Thread me) {
        Connection present = connection;
        used = true;
        uses++;
        if (present != null && (holder == null || holder == me)) {
            holder = me;
            waiting.remove(me);
            return present;
        }
        if (holder == me) {
            holder = null;
        }
        waiting.add(me);
        boolean yields = holder == background ? !session.needsBackground() : patient.contains(holder);
        if (present != null && holder != null && yields) {
            present.wakeUp(); // it will pass the turn
        }
        return null;
    }

    private void leave(Thread me) {
        if (holder == me) {
            Connection present = connection;
            if (present != null) {
                present.leave();
            }
        }
        synchronized (this) {
            waiting.remove(me);
            patient.remove(me);
            asleep.remove(me);
            if (holder == me) {
                pass();
            }
        }
    }

    /** Gives the turn to who needs it most. Called in the monitor. */
    private void pass() {
        Thread next = null;
        if (connection != null) {
            holder = null; // before the question: whoever makes a request looks at the holder after it
            Iterator<Thread> callers = waiting.iterator();
            next = session.needsBackground() ? background : callers.hasNext() ? callers.next() : null;
        }
        holder = next;
        if (next == null && !asleep.isEmpty()) {
            Thread first = asleep.iterator().next();
            asleep.remove(first);
            machine.unpark(first);
        }
        if (next != null && next != Thread.currentThread()) {
            machine.unpark(next);
        }
    }

    private void flush() {
        Connection present = connection;
        if (present != null) {
            present.flush();
        }
    }

    /** Waits for what comes, for at most this long, and hands it on. A problem is the background thread's. */
    private void read(Connection from, long nanos) {
        boolean usable = false;
        @Nullable Throwable why = null;
        try {
            from.awaitInput(nanos);
            from.receive();
            List<Reply> replies = from.replies();
            if (!replies.isEmpty()) {
                session.received(from, replies);
            }
            usable = true;
        } catch (IOException | RuntimeException e) {
            why = e;
        } finally {
            wakeCallers();
            if (!usable) {
                failed(from, why == null ? new IllegalStateException("an error while a reply was handed on") : why);
            }
        }
    }

    /** Makes a thread look for its answer, at the end of what is being read if the calling thread is reading. */
    void wake(Thread caller) {
        if (Thread.currentThread() == holder) {
            toWake.add(caller);
        } else {
            machine.unpark(caller);
        }
    }

    private void wakeCallers() {
        toWake.forEach(machine::unpark);
        toWake.clear();
    }

    private void failed(Connection which, Throwable why) {
        synchronized (this) {
            if (connection == which) {
                connection = null;
                problem = why;
            }
        }
        machine.unpark(background);
    }
}
