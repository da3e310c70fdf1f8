package org.gridspace.client.session;

import java.rmi.NoSuchObjectException;
import java.rmi.RemoteException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import net.jini.core.event.UnknownEventException;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * One registration's events on their way to its receiver, in their order. Bounded: what comes while {@value #MOST_EVENTS} events or 4 MiB
 * of entries wait is dropped and leaves a gap in the sequence numbers. At most one thread delivers at a time; none is kept
 * while an event waits for its next attempt. Thread-safe.
 */
final class Subscription implements Runnable {
    private static final System.Logger LOG = System.getLogger(Subscription.class.getName());
    private static final int MOST_EVENTS = 10_000;
    private static final long MOST_BYTES = 4 << 20;
    private static final long FIRST_PAUSE_MILLIS = 50;
    private static final long LONGEST_PAUSE_MILLIS = 30_000;
    /** A listener that is given so much time hasn't come back from a short absence. */
    private static final long FAILING_PAUSE_MILLIS = 1_000;
    /** An event that comes so much later than the end of the lease that is known here shows that there is a later one. */
    private static final long LATE_MILLIS = 5_000;
    /** How long such a registration is thought to last from then on. */
    private static final long RENEWED_MILLIS = 5 * 60_000;
    /** Who has asked something no longer ago than that may have caused an event, and be about to wait for it. */
    private static final long LATELY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** How much later such an event is delivered. */
    private static final long HEAD_START_MILLIS = 2;
    /** How many events a thread delivers before others get their turn. */
    private static final int TURN = 64;

    private volatile Session session;
    private final long id;
    private final EventReceiver receiver;
    private final ClassLoader loader;
    private final Machine machine;
    private final EventRoom room;
    private final Deque<Reply.Event> queue = new ArrayDeque<>();
    private long queuedBytes;
    /** When the last event came. */
    private long addedNanos;

    private boolean busy;
    private boolean ended;
    private @Nullable Exception lost;
    private long leaseEnds;
    private long pauseMillis;
    /** Written by the thread that delivers. */
    private volatile boolean failing;

    /**
     * A registration without events.
     *
     * @param loader what finds the classes of entries for the receiver
     */
    Subscription(Session session, long id, long leaseEnds, EventReceiver receiver, ClassLoader loader) {
        this.session = session;
        this.machine = session.machine;
        this.room = machine.eventRoom();
        this.id = id;
        this.leaseEnds = leaseEnds;
        this.receiver = receiver;
        this.loader = loader;
    }

    /** Its events come by this session from here on. */
    void follow(Session later) {
        synchronized (this) {
            session = later;
            if (busy || queue.isEmpty()) {
                return;
            }
            busy = true;
        }
        machine.run(this);
    }

    long id() {
        return id;
    }

    /** Queues an event, or drops it. */
    void add(Reply.Event event) {
        int bytes = bytes(event);
        synchronized (this) {
            if (ended || !makeRoom(bytes)) {
                return;
            }
            long now = machine.currentTimeMillis();
            if (leaseEnds < now - LATE_MILLIS) { // another process has renewed it
                leaseEnds = now + RENEWED_MILLIS;
            }
            queue.add(event);
            queuedBytes += bytes;
            addedNanos = machine.nanoTime();
            if (busy) {
                return;
            }
            busy = true;
        }
        if (!letCallersGoOn()) {
            machine.run(this);
        }
    }

    /** Whether the next event has only just come, after this process has asked something: then it's delivered a little later. */
    private boolean letCallersGoOn() {
        long now = machine.nanoTime();
        long headStart = headStartMillis(receiver, now - session.askedAtNanos());
        synchronized (this) {
            boolean isNew = queue.size() == 1 && now - addedNanos < TimeUnit.MILLISECONDS.toNanos(headStart);
            if (!isNew) {
                return false;
            }
        }
        machine.runLater(this, headStart);
        return true;
    }

    /** How long an event waits that comes so long after this process has asked something. */
    static long headStartMillis(EventReceiver receiver, long sinceAskedNanos) {
        return receiver.letsCallersGoOn() && sinceAskedNanos < LATELY_NANOS ? HEAD_START_MILLIS : 0;
    }

    /** An event that finds nothing queued always has room. */
    private boolean makeRoom(int bytes) {
        if (queue.isEmpty()) {
            room.take(bytes);
            return true;
        }
        return queue.size() < MOST_EVENTS && queuedBytes + bytes <= MOST_BYTES && room.reserve(bytes);
    }

    private static int bytes(Reply.Event event) {
        FoundEntry entry = event.entry();
        return 64 + (entry == null ? 0 : entry.fields().length);
    }

    /** The lease ends then as far as this process knows. */
    synchronized void leaseEnds(long millis) {
        leaseEnds = millis;
    }

    synchronized boolean hasLapsed(long nowMillis) {
        return leaseEnds < nowMillis;
    }

    /** Delivers nothing more. */
    synchronized void drop() {
        ended = true;
        room.release(queuedBytes);
        queuedBytes = 0;
        queue.clear();
    }

    /** No more events will come; those that are here are delivered, but once only. */
    void sessionEnded(Exception reason) {
        synchronized (this) {
            lost = reason;
            if (busy) {
                return;
            }
            busy = true;
        }
        machine.run(this);
    }

    /** Delivers what there is. */
    @Override
    public void run() {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            for (int i = 0; i < TURN; i++) {
                Reply.Event next = next();
                if (next == null || i > 0 && letCallersGoOn() || !deliver(next)) {
                    return;
                }
            }
        } finally {
            thread.setContextClassLoader(before);
            Thread.interrupted(); // a listener's; it means nothing to the next one
        }
        machine.run(this);
    }

    /** The next event; null if there is none, and nobody delivers then. */
    private Reply.@Nullable Event next() {
        Exception reason;
        synchronized (this) {
            Reply.Event next = queue.peek();
            if (next != null) {
                return next;
            }
            busy = false;
            reason = ended ? null : lost;
            ended |= reason != null;
        }
        if (reason != null) {
            receiver.ended(reason);
        }
        return null;
    }

    /** Delivers an event; false if this is to be gone on with later, by another thread. */
    @SuppressWarnings("checkstyle:IllegalCatch") // whatever a listener throws, the next event is due
    private boolean deliver(Reply.Event event) {
        FoundEntry found = event.entry();
        PackedEntry entry = null;
        if (found != null) {
            Session asked = session;
            EntryType type = asked.types().known(found.typeId());
            if (type == null) {
                asked.types().with(found.typeId(), known -> machine.run(this), problem -> {
                    if (!isWaitingForNext(asked)) {
                        done(event);
                        machine.run(this);
                    }
                });
                return false;
            }
            entry = new PackedEntry(type, found.fields());
        }
        try {
            receiver.receive(id, event.sequenceNumber(), event.visibility(), entry);
            fails(false);
        } catch (UnknownEventException | NoSuchObjectException e) {
            LOG.log(System.Logger.Level.DEBUG, "registration {0} is cancelled: {1}", id, e.toString());
            cancel();
        } catch (RemoteException e) {
            if (retry(e)) {
                return false;
            }
        } catch (Exception | Error e) {
            LOG.log(System.Logger.Level.WARNING, "the listener of registration " + id + " failed", e);
            fails(true);
        }
        done(event);
        return true;
    }

    /** Whether it has to wait for {@link #follow} or {@link #sessionEnded}, since a session that is over answers nothing; then nobody delivers. */
    private boolean isWaitingForNext(Session asked) {
        synchronized (this) {
            if (session == asked) {
                busy = lost != null || !asked.isClosed();
                return !busy;
            }
        }
        machine.run(this);
        return true;
    }

    private synchronized void done(Reply.Event event) {
        pauseMillis = 0;
        if (queue.peek() == event) { // otherwise all were dropped meanwhile
            queue.poll();
            queuedBytes -= bytes(event);
            room.release(bytes(event));
        }
    }

    /** Has the same event delivered again after a while, unless the registration has ended by then as far as is known. */
    private boolean retry(RemoteException problem) {
        long pause;
        synchronized (this) {
            pause = Math.min(LONGEST_PAUSE_MILLIS, Math.max(FIRST_PAUSE_MILLIS, pauseMillis * 2));
            long next = machine.currentTimeMillis() + pause;
            if (ended || lost != null || leaseEnds < next) {
                LOG.log(System.Logger.Level.DEBUG, "registration {0} gives an event up: {1}", id, problem.toString());
                return false;
            }
            pauseMillis = pause;
        }
        if (pause >= FAILING_PAUSE_MILLIS) {
            fails(true);
        }
        machine.runLater(this, pause);
        return true;
    }

    /** Tells the space if that has changed. */
    private void fails(boolean now) {
        if (failing != now) {
            failing = now;
            session.introduce();
        }
    }

    /** Whether the listener hasn't taken the last event, and not just for a moment. */
    boolean isFailing() {
        return failing;
    }

    private void cancel() {
        session.events().cancelled(id);
        drop();
        session.submit(sequence -> new Request.CancelLease(sequence, LeaseKind.REGISTRATION, id), 0, ReplySink.NONE);
    }
}
