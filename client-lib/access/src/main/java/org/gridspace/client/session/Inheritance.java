package org.gridspace.client.session;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * How registrations go on from one session of a client to the next. The space knows them by the names of the sessions that had them; while it hasn't
 * answered for one, each later session asks for that one again, the oldest first: a question that was on its way for long can then hide nothing. Thread-safe.
 */
final class Inheritance {
    private static final System.Logger LOG = System.getLogger(Inheritance.class.getName());

    private final Session session;
    private final Runnable successor;
    private final List<Estate> open;
    private final Set<Long> inherited = new HashSet<>();

    /** A session that is over, and the number of the last of its events that has arrived. */
    private record Estate(Session.Name name, long eventsArrived) {}

    /**
     * What a session has of earlier ones.
     *
     * @param successor begins the next session unless there is one
     * @param before null for a client's first session
     */
    Inheritance(Session session, Runnable successor, @Nullable Inheritance before) {
        this.session = session;
        this.successor = successor;
        this.open = before == null ? new ArrayList<>() : before.left();
    }

    /** Under which names the space may have registrations that go on after this session. */
    private List<Estate> left() {
        List<Estate> left = open();
        if (session.wasAttached() && session.events().goOn()) {
            left.add(new Estate(session.name(), session.events().lastArrived()));
        }
        return left;
    }

    private synchronized List<Estate> open() {
        return new ArrayList<>(open);
    }

    /** Whether the space hasn't answered for all yet. */
    synchronized boolean isOpen() {
        return !open.isEmpty();
    }

    /** The next session is this one's successor in all respects. */
    Runnable successor() {
        return successor;
    }

    /** Asks the space, as soon as the session is open. */
    void ask() {
        for (Estate estate : open()) {
            Session.Name name = estate.name();
            session.submit(
                    sequence ->
                            new Request.InheritRegistrations(sequence, name.high(), name.low(), estate.eventsArrived()),
                    0,
                    new Answered(estate));
        }
    }

    private void answered(Estate estate, Reply reply) {
        synchronized (this) {
            if (reply instanceof Reply.Inherited some) {
                for (long registration : some.registrations()) {
                    inherited.add(registration);
                }
            }
            open.remove(estate);
            if (!open.isEmpty()) {
                return;
            }
        }
        for (long unwanted : session.events().inherited(inherited)) {
            session.submit(
                    sequence -> new Request.CancelLease(sequence, LeaseKind.REGISTRATION, unwanted), 0, ReplySink.NONE);
        }
    }

    /** The session is over: sees to it that there is a next one if registrations go on; after a while if the space couldn't be reached. Called by the background thread. */
    void goOn() {
        if (!session.wasAttached() && session.events().areLeft()) {
            long pause = session.whereabouts().vainPauseNanos();
            try {
                session.pause(pause / 2 + session.machine.below(pause)); // not all clients at once
            } catch (InterruptedException e) {
                LOG.log(System.Logger.Level.DEBUG, "looks for {0} at once", session.space());
            }
        }
        session.events().endLapsed();
        goOnNow();
    }

    /** As {@link #goOn}, without a pause. Called by any thread. */
    void goOnNow() {
        if (session.events().areLeft()) {
            successor.run();
        }
    }

    /** Waits for what the space says about one of them. */
    private final class Answered implements ReplySink {
        private final Estate estate;

        Answered(Estate estate) {
            this.estate = estate;
        }

        @Override
        public boolean answered(Reply reply, @Nullable EntryType type, long sentAtMillis) {
            Inheritance.this.answered(estate, reply);
            return true;
        }

        /** The next session asks again. */
        @Override
        public void failed(Exception problem) {}
    }
}
