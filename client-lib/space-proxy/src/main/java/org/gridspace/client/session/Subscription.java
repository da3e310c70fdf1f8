package org.gridspace.client.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.rmi.NoSuchObjectException;
import java.rmi.RemoteException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import net.jini.core.event.UnknownEventException;
import org.gridspace.common.Backoff;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Queues the events of one registration and delivers them in order to its receiver. If the {@link EventMemoryBudget} is used
 * up, an event replaces the newest one in the queue. The last event therefore always arrives, and its sequence number shows the gap. At most one thread delivers at a time, and no thread is occupied while an event waits for a retry.
 * Thread-safe.
 */
final class Subscription implements Runnable {
    private static final System.Logger LOG = System.getLogger(Subscription.class.getName());
    /** The approximate size of a queued event without the fields of its entry. */
    private static final int EVENT_BYTES = 128;

    private static final Backoff RETRY_PAUSE_MILLIS = new Backoff(50, 30_000);
    /** Retry pause from which a listener is reported as failing rather than briefly unavailable. */
    private static final long FAILING_PAUSE_MILLIS = 1_000;
    /**
     * An event that arrives this long after the locally known lease expiry shows that the lease was renewed elsewhere.
     */
    private static final long LATE_MILLIS = 5_000;
    /** The assumed remaining lease of a registration that was renewed elsewhere. */
    private static final long RENEWED_MILLIS = 5 * 60_000;
    /** A request that was sent within this time may have caused an event for which its caller is about to wait. */
    private static final long RECENT_REQUEST_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** The delay for an event that a recent request may have caused. */
    private static final long HEAD_START_MILLIS = 2;
    /** Number of events that a thread delivers before it yields to other subscriptions. */
    private static final int EVENTS_PER_RUN = 64;

    private volatile Session session;
    private final long id;
    private final EventReceiver receiver;
    private final ClassLoader loader;
    private final ClientEnvironment environment;
    private final EventMemoryBudget memoryBudget;

    @GuardedBy("this")
    private final Deque<Reply.Event> queue = new ArrayDeque<>();

    @GuardedBy("this")
    private long queuedBytes;
    /** The time at which the last event was queued. */
    @GuardedBy("this")
    private long addedNanos;

    @GuardedBy("this")
    private boolean busy;

    @GuardedBy("this")
    private boolean ended;

    @GuardedBy("this")
    private @Nullable Exception lost;

    @GuardedBy("this")
    private long leaseEnds;

    @GuardedBy("this")
    private long pauseMillis;
    /** Written by the delivering thread. */
    private volatile boolean failing;

    /**
     * Creates a subscription with an empty queue.
     *
     * @param loader the class loader that resolves entry classes for the receiver
     */
    Subscription(Session session, long id, long leaseEnds, EventReceiver receiver, ClassLoader loader) {
        this.session = session;
        this.environment = session.environment;
        this.memoryBudget = environment.eventMemoryBudget();
        this.id = id;
        this.leaseEnds = leaseEnds;
        this.receiver = receiver;
        this.loader = loader;
    }

    /** Moves this subscription to a later session and resumes delivery. */
    void moveTo(Session later) {
        synchronized (this) {
            session = later;
            if (busy || queue.isEmpty()) {
                return;
            }
            busy = true;
        }
        environment.run(this);
    }

    long id() {
        return id;
    }

    /** Queues an event, unless the subscription has ended. */
    void add(Reply.Event event) {
        int bytes = bytes(event);
        synchronized (this) {
            if (ended) {
                return;
            }
            if (queue.size() > 1 && !memoryBudget.hasRoom(queuedBytes, bytes)) { // the first one is being delivered
                release(queue.removeLast());
            }
            memoryBudget.reserve(bytes);
            long now = environment.currentTimeMillis();
            if (leaseEnds < now - LATE_MILLIS) { // another process has renewed the lease
                leaseEnds = now + RENEWED_MILLIS;
            }
            queue.add(event);
            queuedBytes += bytes;
            addedNanos = environment.nanoTime();
            if (busy) {
                return;
            }
            busy = true;
        }
        if (!delayForCallers()) {
            environment.run(this);
        }
    }

    /**
     * Schedules a delayed delivery if the next event has just arrived after a request from this process. Returns
     * whether it did.
     */
    private boolean delayForCallers() {
        long now = environment.nanoTime();
        long headStart = headStartMillis(receiver, now - session.lastRequestNanos());
        synchronized (this) {
            boolean isNew = queue.size() == 1 && now - addedNanos < TimeUnit.MILLISECONDS.toNanos(headStart);
            if (!isNew) {
                return false;
            }
        }
        environment.runLater(this, headStart);
        return true;
    }

    /** Returns the delay for an event that arrives the given time after this process last sent a request. */
    static long headStartMillis(EventReceiver receiver, long sinceAskedNanos) {
        return receiver.letsCallersGoOn() && sinceAskedNanos < RECENT_REQUEST_NANOS ? HEAD_START_MILLIS : 0;
    }

    @GuardedBy("this")
    private void release(Reply.Event event) {
        queuedBytes -= bytes(event);
        memoryBudget.release(bytes(event));
    }

    private static int bytes(Reply.Event event) {
        FoundEntry entry = event.entry();
        return EVENT_BYTES + (entry == null ? 0 : entry.fields().length);
    }

    /** Sets the locally known expiry time of the lease. */
    synchronized void leaseEnds(long millis) {
        leaseEnds = millis;
    }

    synchronized boolean hasExpired(long nowMillis) {
        return leaseEnds < nowMillis;
    }

    /** Ends the subscription and discards the queued events. */
    synchronized void drop() {
        ended = true;
        memoryBudget.release(queuedBytes);
        queuedBytes = 0;
        queue.clear();
    }

    /** Records that no more events will arrive. Queued events are still delivered, but without retries. */
    void sessionEnded(Exception reason) {
        synchronized (this) {
            lost = reason;
            if (busy) {
                return;
            }
            busy = true;
        }
        environment.run(this);
    }

    /** Delivers the queued events. */
    @Override
    public void run() {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            for (int i = 0; i < EVENTS_PER_RUN; i++) {
                Reply.Event next = next();
                if (next == null || i > 0 && delayForCallers() || !deliver(next)) {
                    return;
                }
            }
        } finally {
            thread.setContextClassLoader(before);
            Thread.interrupted(); // clear a listener's interrupt so that it does not affect the next one
        }
        environment.run(this);
    }

    /** Returns the next event. If there is none, returns null and marks the subscription as idle. */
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

    /** Delivers an event. Returns false if the delivery will be continued later by another thread. */
    @SuppressWarnings("checkstyle:IllegalCatch") // the next event must be delivered whatever a listener throws
    private boolean deliver(Reply.Event event) {
        FoundEntry found = event.entry();
        PackedEntry entry = null;
        if (found != null) {
            Session asked = session;
            EntryType type = asked.types().known(found.typeId());
            if (type == null) {
                asked.types().with(found.typeId(), known -> environment.run(this), problem -> {
                    if (!isWaitingForNext(asked)) {
                        done(event);
                        environment.run(this);
                    }
                });
                return false;
            }
            entry = new PackedEntry(type, found.fields());
        }
        try {
            receiver.receive(id, event.sequenceNumber(), event.visibility(), entry);
            setFailing(false);
        } catch (UnknownEventException | NoSuchObjectException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "cancelling event registration {0} because its listener threw {1}",
                    id,
                    e.toString());
            cancel();
        } catch (RemoteException e) {
            if (retry(e)) {
                return false;
            }
        } catch (Exception | Error e) {
            LOG.log(System.Logger.Level.WARNING, "the listener of event registration " + id + " threw an exception", e);
            setFailing(true);
        }
        done(event);
        return true;
    }

    /**
     * Returns whether the event must be kept after a failed type lookup. An ended session answers no lookups, so
     * delivery pauses until {@link #moveTo} or {@link #sessionEnded} is called.
     */
    private boolean isWaitingForNext(Session asked) {
        synchronized (this) {
            if (session == asked) {
                busy = lost != null || !asked.isClosed();
                return !busy;
            }
        }
        environment.run(this);
        return true;
    }

    private synchronized void done(Reply.Event event) {
        pauseMillis = 0;
        if (queue.peek() == event) { // otherwise the queue was cleared in the meantime
            release(queue.remove());
        }
    }

    /**
     * Schedules another delivery of the same event, unless the registration will have ended by then. Returns whether it
     * did.
     */
    private boolean retry(RemoteException problem) {
        long pause;
        synchronized (this) {
            pause = RETRY_PAUSE_MILLIS.after(pauseMillis);
            long next = environment.currentTimeMillis() + pause;
            if (ended || lost != null || leaseEnds < next) {
                LOG.log(
                        System.Logger.Level.DEBUG,
                        "dropping an undeliverable event of registration {0}: {1}",
                        id,
                        problem.toString());
                return false;
            }
            pauseMillis = pause;
        }
        if (pause >= FAILING_PAUSE_MILLIS) {
            setFailing(true);
        }
        environment.runLater(this, pause);
        return true;
    }

    /** Records whether the listener is failing and reports a change to the space. */
    private void setFailing(boolean now) {
        if (failing != now) {
            failing = now;
            ClientName.introduce(session);
        }
    }

    /** Returns whether the listener has failed to accept the last event, ignoring brief failures. */
    boolean isFailing() {
        return failing;
    }

    private void cancel() {
        session.events().cancelled(id);
        drop();
        session.submit(sequence -> new Request.CancelLease(sequence, LeaseKind.REGISTRATION, id), 0, ReplySink.NONE);
    }
}
