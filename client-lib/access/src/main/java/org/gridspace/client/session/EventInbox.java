package org.gridspace.client.session;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import net.jini.core.lease.UnknownLeaseException;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Where the events of one session arrive. Each is handled once, however often it comes, and is in its registration's queue, or
 * dropped because that is full, when {@link #arrived} returns: only then it's acknowledged. When the session is over its registrations may go on with the next one; what
 * comes late is then handed on, and no event counts as arrived any more. Nothing here waits. Thread-safe.
 */
public final class EventInbox {
    /** Most events that are kept while the reply that says whose they are is on its way. */
    private static final int MOST_EARLY = 10_000;
    /** Most registrations that are kept after the end of their lease as far as it is known here. */
    private static final int MOST_LAPSED = 10_000;

    private final Machine machine;
    private final Map<Long, Subscription> subscriptions = new LinkedHashMap<>();
    private final Map<Long, Queue<Reply.Event>> early = new HashMap<>();
    private int earlyEvents;
    private int registering;
    private int sweepAtSize = MOST_LAPSED;
    private long lastNumber;
    private @Nullable Exception over;
    private boolean goesOn;
    private @Nullable Session next;
    /** Registrations of earlier sessions of which it isn't known yet whether this one has them. */
    private final Set<Long> expectedHere = new HashSet<>();

    private boolean hasInherited;
    /** Written under the monitor. */
    private volatile boolean expected;

    /** One without registrations, on that machine. */
    EventInbox(Machine machine) {
        this.machine = machine;
    }

    /** Takes the events among replies from the space; answers the number of the last that has arrived, or 0 if none has. */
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
            if (over != null) {
                return false;
            } else if (event.number() <= lastNumber) {
                return true; // told again on a new connection
            }
            lastNumber = event.number();
            target = subscriptions.get(event.registration());
            if (target == null && registering > 0 && earlyEvents < MOST_EARLY) {
                early.computeIfAbsent(event.registration(), id -> new ArrayDeque<>())
                        .add(event);
                earlyEvents++;
            }
        }
        if (target != null) {
            target.add(event);
        }
        return true;
    }

    /** How many listeners fail. */
    synchronized int failing() {
        int failing = 0;
        for (Subscription each : subscriptions.values()) {
            failing += each.isFailing() ? 1 : 0;
        }
        return failing;
    }

    /** The number of the last event that has arrived, 0 if none has: the space need tell only what comes after it. */
    synchronized long lastArrived() {
        return lastNumber;
    }

    /** Whether there is a registration whose events may come at any time. */
    boolean areExpected() {
        return expected;
    }

    /** A registration was asked for: events may come before the answer does. */
    public synchronized void registering() {
        registering++;
    }

    /** A registration that was asked for won't be there. */
    public void notRegistered() {
        registered(null);
    }

    /** A registration that was asked for is there, or, if null, won't be. */
    void registered(@Nullable Subscription subscription) {
        synchronized (this) {
            registering--;
            if (subscription != null) {
                Queue<Reply.Event> before = early.remove(subscription.id());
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

    /** Lets a subscription hear of what comes here, or wherever it goes on. */
    private void put(Subscription subscription, boolean isInherited) {
        Exception ended = null;
        Session later;
        synchronized (this) {
            later = next;
            if (later == null) {
                boolean isGone = isInherited && hasInherited; // nobody here knew of it when the space told
                if (over == null && !isGone || over != null && goesOn) {
                    sweep();
                    subscriptions.put(subscription.id(), subscription);
                    expected = over == null;
                } else {
                    ended = over == null ? new SessionEnded("its registration came too late") : over;
                }
                if (isInherited && !hasInherited) {
                    expectedHere.add(subscription.id());
                }
            }
        }
        if (later != null) {
            subscription.follow(later);
            later.events().put(subscription, true);
        } else if (ended != null) {
            subscription.sessionEnded(ended);
        }
    }

    /** A renewal that this process asked for has this outcome. */
    public void renewed(long registration, @Nullable Long end, @Nullable Throwable problem) {
        boolean unknown = problem instanceof UnknownLeaseException;
        Subscription subscription;
        synchronized (this) {
            subscription = unknown ? subscriptions.remove(registration) : subscriptions.get(registration);
            expected = !subscriptions.isEmpty();
        }
        if (subscription != null && (unknown || problem == null)) {
            subscription.leaseEnds(end == null ? machine.currentTimeMillis() : end);
        }
    }

    /** The registration is no longer wanted: what is queued isn't delivered. */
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

    /** The session is over: nothing arrives any more. Its registrations go on with the next session, or end with {@link #end}. */
    synchronized void stop(Exception reason, boolean goOn) {
        over = reason;
        goesOn = goOn;
        expected = false;
    }

    /** The registrations end with the session; what has arrived is still delivered. */
    void end(Exception reason) {
        List<Subscription> ending;
        synchronized (this) {
            goesOn = false;
            ending = new ArrayList<>(subscriptions.values());
            subscriptions.clear();
        }
        ending.forEach(subscription -> subscription.sessionEnded(reason));
    }

    /** Whether the session is over, and its registrations go on. */
    synchronized boolean goOn() {
        return goesOn;
    }

    /** Whether registrations of this session go on, and no later one has them. */
    synchronized boolean areLeft() {
        return goesOn && next == null && !subscriptions.isEmpty();
    }

    /** The session is over: if, as far as it is known here, no registration has a lease any more, they end with it. */
    void endLapsed() {
        Exception reason;
        synchronized (this) {
            long now = machine.currentTimeMillis();
            boolean goesOn = subscriptions.values().stream().anyMatch(one -> !one.hasLapsed(now));
            reason = goesOn || subscriptions.isEmpty() ? null : over;
        }
        if (reason != null) {
            end(reason);
        }
    }

    /** From here on a later session has the registrations if they go on. */
    void passTo(Session later) {
        List<Subscription> passing;
        synchronized (this) {
            if (!goesOn) {
                return;
            }
            next = later;
            passing = new ArrayList<>(subscriptions.values());
            subscriptions.clear();
        }
        for (Subscription one : passing) {
            one.follow(later);
            later.events().put(one, true);
        }
    }

    /** The session has these registrations of earlier ones, and no others; answers which nobody here wants. */
    List<Long> inherited(Set<Long> registrations) {
        List<Subscription> gone = new ArrayList<>();
        List<Long> unwanted = new ArrayList<>(registrations);
        synchronized (this) {
            hasInherited = true;
            expectedHere.removeAll(registrations);
            for (long id : expectedHere) {
                Subscription subscription = subscriptions.remove(id);
                if (subscription != null) {
                    gone.add(subscription);
                }
            }
            expectedHere.clear();
            unwanted.removeAll(subscriptions.keySet());
            expected = over == null && !subscriptions.isEmpty();
        }
        gone.forEach(one -> one.sessionEnded(new SessionEnded("the space has ended its registration")));
        return unwanted;
    }

    /** Whether a lease was renewed by another process is unknown here: of those that seem to be over the newest stay. */
    private void sweep() {
        if (subscriptions.size() < sweepAtSize) {
            return;
        }
        long now = machine.currentTimeMillis();
        long lapsed = subscriptions.values().stream()
                .filter(one -> one.hasLapsed(now))
                .count();
        Iterator<Subscription> oldestFirst = subscriptions.values().iterator();
        while (lapsed > MOST_LAPSED / 2 && oldestFirst.hasNext()) {
            if (oldestFirst.next().hasLapsed(now)) {
                oldestFirst.remove();
                lapsed--;
            }
        }
        sweepAtSize = subscriptions.size() + MOST_LAPSED;
    }
}
