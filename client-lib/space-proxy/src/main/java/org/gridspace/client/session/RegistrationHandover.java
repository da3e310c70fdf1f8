package org.gridspace.client.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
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
 * Hands event registrations over from a client's ended sessions to its next session. The space identifies registrations
 * by the name of the session that owned them. Every later session repeats the handover request for each ended session,
 * oldest first, until the space has answered that request. A long-delayed request therefore cannot cause registrations
 * to be missed. Thread-safe.
 */
final class RegistrationHandover {
    private static final System.Logger LOG = System.getLogger(RegistrationHandover.class.getName());

    private final Session session;
    private final Runnable successor;

    @GuardedBy("this")
    private final List<EndedSession> open;

    @GuardedBy("this")
    private final Set<Long> inherited = new HashSet<>();

    /** The name of an ended session and the number of the last event that it received. */
    private record EndedSession(Session.Name name, long eventsArrived) {}

    /**
     * Creates the handover for a session.
     *
     * @param successor starts the next session unless one already exists
     * @param before the handover of the previous session, or null for a client's first session
     */
    RegistrationHandover(Session session, Runnable successor, @Nullable RegistrationHandover before) {
        this.session = session;
        this.successor = successor;
        this.open = before == null ? new ArrayList<>() : before.remainingSessions();
    }

    /** Returns the sessions, possibly including this one, whose registrations the next session must request. */
    private List<EndedSession> remainingSessions() {
        List<EndedSession> remainingSessions = open();
        if (session.wasAttached() && session.events().registrationsSurvive()) {
            remainingSessions.add(
                    new EndedSession(session.name(), session.events().lastArrived()));
        }
        return remainingSessions;
    }

    private synchronized List<EndedSession> open() {
        return new ArrayList<>(open);
    }

    /** Returns whether the space has not yet answered for all ended sessions. */
    synchronized boolean isPending() {
        return !open.isEmpty();
    }

    /** Returns the action that starts the next session. Every session of a client uses the same action. */
    Runnable successor() {
        return successor;
    }

    /** Submits the handover requests, which are sent as soon as the session is open. */
    void requestHandover() {
        for (EndedSession endedSession : open()) {
            Session.Name name = endedSession.name();
            session.submit(
                    sequence -> new Request.InheritRegistrations(
                            sequence, name.high(), name.low(), endedSession.eventsArrived()),
                    0,
                    new HandoverReplySink(endedSession));
        }
    }

    @SuppressWarnings("GuardedBy") // inherited no longer changes after the last answer
    private void answered(EndedSession endedSession, Reply reply) {
        synchronized (this) {
            if (reply instanceof Reply.Inherited some) {
                for (long registration : some.registrations()) {
                    inherited.add(registration);
                }
            }
            open.remove(endedSession);
            if (!open.isEmpty()) {
                return;
            }
        }
        for (long unwanted : session.events().inherited(inherited)) {
            session.submit(
                    sequence -> new Request.CancelLease(sequence, LeaseKind.REGISTRATION, unwanted), 0, ReplySink.NONE);
        }
    }

    /**
     * Starts the next session after this one has ended, if there are registrations to continue. Pauses first if the
     * space could not be reached. Called by the background thread.
     */
    void startSuccessor() {
        if (!session.wasAttached() && session.events().needsSuccessor()) {
            long pause = session.addresses().retryPauseNanos();
            try {
                // jitter, so that clients do not all retry at once
                SessionLoop.pause(session, pause / 2 + session.environment.randomBelow(pause));
            } catch (InterruptedException e) {
                LOG.log(
                        System.Logger.Level.DEBUG,
                        "interrupted while waiting between connection attempts; reconnecting to {0} immediately",
                        session.space());
            }
        }
        session.events().endIfAllExpired();
        startSuccessorNow();
    }

    /** Like {@link #startSuccessor}, but without a pause. May be called by any thread. */
    void startSuccessorNow() {
        if (session.events().needsSuccessor()) {
            successor.run();
        }
    }

    /** Receives the reply to the handover request for one ended session. */
    private final class HandoverReplySink implements ReplySink {
        private final EndedSession endedSession;

        HandoverReplySink(EndedSession endedSession) {
            this.endedSession = endedSession;
        }

        @Override
        public boolean answered(Reply reply, @Nullable EntryType type, long sentAtMillis) {
            RegistrationHandover.this.answered(endedSession, reply);
            return true;
        }

        /** Does nothing, because the next session repeats the request. */
        @Override
        public void failed(Exception problem) {}
    }
}
