package org.gridspace.client.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jini.core.lease.UnknownLeaseException;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Receives the events of one session and routes them to their subscriptions. Duplicate events are ignored. When
 * {@link #arrived} returns, an event is in its subscription's queue; only then is the event acknowledged.
 *
 * <p>When the session ends, its event registrations may continue in the next session. A registration that completes
 * after the session has ended is also passed on to the next session. From the end of the session on, this inbox counts
 * no event as received. No method blocks. Thread-safe.
 */
public final class EventInbox {
    /**
     * Maximum number of events that are buffered until the reply to their registration request arrives. A further event
     * replaces the newest one of its registration, so that its sequence number shows the gap.
     */
    private static final int MAX_EARLY_EVENTS = 10_000;
    /** Maximum number of registrations that are kept although their lease appears to have expired. */
    private static final int MAX_EXPIRED_REGISTRATIONS = 10_000;

    private final ClientEnvironment environment;

    @GuardedBy("this")
    private final Map<Long, Subscription> subscriptions = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Map<Long, Deque<Reply.Event>> early = new HashMap<>();

    @GuardedBy("this")
    private int earlyEvents;

    @GuardedBy("this")
    private int registering;

    @GuardedBy("this")
    private int sweepAtSize = MAX_EXPIRED_REGISTRATIONS;

    @GuardedBy("this")
    private long lastNumber;

    @GuardedBy("this")
    private @Nullable Exception endReason;

    @GuardedBy("this")
    private boolean survivesSession;

    @GuardedBy("this")
    private @Nullable Session next;
    /** Registrations of earlier sessions for which the space has not yet confirmed the handover to this session. */
    @GuardedBy("this")
    private final Set<Long> awaitingHandover = new HashSet<>();

    @GuardedBy("this")
    private boolean hasInherited;
    /** Written only while holding the monitor. */
    private volatile boolean expected;

    /** Creates an inbox without registrations. */
    EventInbox(ClientEnvironment environment) {
        this.environment = environment;
    }

    /**
     * Processes the events among the given replies.
     *
     * @return the number of the last event that was received, or 0 if there was none
     */
    long arrived(List<Reply> replies) {
        long last = 0;
        for (Reply reply : replies) {
            if (reply instanceof Reply.Event event && arrived(event)) {
                last = event.number();
            }
        }
        return last;
    }

    private boolean arrived(Reply.Event event) {
        Subscription target;
        synchronized (this) {
            if (endReason != null) {
                return false;
            } else if (event.number() <= lastNumber) {
                return true; // a duplicate that was resent on a new connection
            }
            lastNumber = event.number();
            target = subscriptions.get(event.registration());
            if (target == null && registering > 0) {
                Deque<Reply.Event> before = early.computeIfAbsent(event.registration(), id -> new ArrayDeque<>());
                if (earlyEvents < MAX_EARLY_EVENTS || before.pollLast() == null) {
                    earlyEvents++;
                }
                before.add(event);
            }
        }
        if (target != null) {
            target.add(event);
        }
        return true;
    }

    /** Returns the number of failing listeners. */
    synchronized int failing() {
        int failing = 0;
        for (Subscription each : subscriptions.values()) {
            failing += each.isFailing() ? 1 : 0;
        }
        return failing;
    }

    /** Returns the number of the last event that was received, or 0. The space only needs to resend later events. */
    synchronized long lastArrived() {
        return lastNumber;
    }

    /** Returns whether there is an active registration, so that events may arrive at any time. */
    boolean areExpected() {
        return expected;
    }

    /** Records that a registration was requested. Its events may arrive before the reply does. */
    public synchronized void registering() {
        registering++;
    }

    /** Records that a requested registration has failed. */
    public void notRegistered() {
        registered(null);
    }

    /**
     * Completes a requested registration and passes its buffered events to the subscription.
     *
     * @param subscription the new subscription, or null if the registration has failed
     */
    void registered(@Nullable Subscription subscription) {
        synchronized (this) {
            registering--;
            if (subscription != null) {
                Deque<Reply.Event> before = early.remove(subscription.id());
                if (before != null) {
                    earlyEvents -= before.size();
                    before.forEach(subscription::add);
                }
            }
            if (registering == 0) {
                early.clear();
                earlyEvents = 0;
            }
        }
        if (subscription != null) {
            put(subscription, false);
        }
    }

    /** Adds a subscription to this inbox, or to the next session's inbox if the registrations were handed over. */
    private void put(Subscription subscription, boolean isInherited) {
        Exception ended = null;
        Session later;
        synchronized (this) {
            later = next;
            if (later == null) {
                boolean isGone =
                        isInherited && hasInherited; // it was unknown here when the space confirmed the handover
                if (endReason == null && !isGone || endReason != null && survivesSession) {
                    sweep();
                    subscriptions.put(subscription.id(), subscription);
                    expected = endReason == null;
                } else {
                    ended = endReason == null
                            ? new SessionEndedException(
                                    "the session ended while this listener was being registered; register it again")
                            : endReason;
                }
                if (isInherited && !hasInherited) {
                    awaitingHandover.add(subscription.id());
                }
            }
        }
        if (later != null) {
            subscription.moveTo(later);
            later.events().put(subscription, true);
        } else if (ended != null) {
            subscription.sessionEnded(ended);
        }
    }

    /** Records the outcome of a lease renewal that this process requested. */
    public void renewed(long registration, @Nullable Long end, @Nullable Throwable problem) {
        boolean unknown = problem instanceof UnknownLeaseException;
        Subscription subscription;
        synchronized (this) {
            subscription = unknown ? subscriptions.remove(registration) : subscriptions.get(registration);
            expected = !subscriptions.isEmpty();
        }
        if (subscription != null && (unknown || problem == null)) {
            subscription.leaseEnds(end == null ? environment.currentTimeMillis() : end);
        }
    }

    /** Removes a cancelled registration and discards its queued events. */
    public void cancelled(long registration) {
        Subscription subscription;
        synchronized (this) {
            subscription = subscriptions.remove(registration);
            expected = !subscriptions.isEmpty();
        }
        if (subscription != null) {
            subscription.drop();
        }
    }

    /**
     * Stops accepting events because the session has ended. The registrations either continue in the next session or
     * are terminated by {@link #end}.
     */
    synchronized void stop(Exception reason, boolean registrationsSurvive) {
        endReason = reason;
        survivesSession = registrationsSurvive;
        expected = false;
    }

    /** Terminates all registrations with the session. Events that were already received are still delivered. */
    void end(Exception reason) {
        List<Subscription> ending;
        synchronized (this) {
            survivesSession = false;
            ending = new ArrayList<>(subscriptions.values());
            subscriptions.clear();
        }
        ending.forEach(subscription -> subscription.sessionEnded(reason));
    }

    /** Returns whether the session has ended and its registrations are to continue in the next session. */
    synchronized boolean registrationsSurvive() {
        return survivesSession;
    }

    /** Returns whether registrations are waiting to be handed over to a session that has not yet been started. */
    synchronized boolean needsSuccessor() {
        return survivesSession && next == null && !subscriptions.isEmpty();
    }

    /** Terminates the registrations of an ended session if all their leases appear to have expired. */
    void endIfAllExpired() {
        Exception reason;
        synchronized (this) {
            long now = environment.currentTimeMillis();
            boolean survivesSession = subscriptions.values().stream().anyMatch(one -> !one.hasExpired(now));
            reason = survivesSession || subscriptions.isEmpty() ? null : endReason;
        }
        if (reason != null) {
            end(reason);
        }
    }

    /** Hands the registrations over to a later session, if they are to continue. */
    void handOverTo(Session later) {
        List<Subscription> passing;
        synchronized (this) {
            if (!survivesSession) {
                return;
            }
            next = later;
            passing = new ArrayList<>(subscriptions.values());
            subscriptions.clear();
        }
        for (Subscription one : passing) {
            one.moveTo(later);
            later.events().put(one, true);
        }
    }

    /**
     * Records which registrations of earlier sessions the space has handed over, and terminates the other inherited
     * subscriptions.
     *
     * @return the registrations that were handed over but have no subscription here
     */
    List<Long> inherited(Set<Long> registrations) {
        List<Subscription> gone = new ArrayList<>();
        List<Long> unwanted = new ArrayList<>(registrations);
        synchronized (this) {
            hasInherited = true;
            awaitingHandover.removeAll(registrations);
            for (long id : awaitingHandover) {
                Subscription subscription = subscriptions.remove(id);
                if (subscription != null) {
                    gone.add(subscription);
                }
            }
            awaitingHandover.clear();
            unwanted.removeAll(subscriptions.keySet());
            expected = endReason == null && !subscriptions.isEmpty();
        }
        gone.forEach(one -> one.sessionEnded(new SessionEndedException("the space has ended the event registration")));
        return unwanted;
    }

    /**
     * Removes the oldest registrations whose lease appears to have expired. The newest are kept, because another
     * process may have renewed their leases.
     */
    @GuardedBy("this")
    private void sweep() {
        if (subscriptions.size() < sweepAtSize) {
            return;
        }
        long now = environment.currentTimeMillis();
        long lapsed = subscriptions.values().stream()
                .filter(one -> one.hasExpired(now))
                .count();
        Iterator<Subscription> oldestFirst = subscriptions.values().iterator();
        while (lapsed > MAX_EXPIRED_REGISTRATIONS / 2 && oldestFirst.hasNext()) {
            if (oldestFirst.next().hasExpired(now)) {
                oldestFirst.remove();
                lapsed--;
            }
        }
        sweepAtSize = subscriptions.size() + MAX_EXPIRED_REGISTRATIONS;
    }
}
