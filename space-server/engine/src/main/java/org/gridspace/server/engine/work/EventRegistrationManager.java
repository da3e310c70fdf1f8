package org.gridspace.server.engine.work;

import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import it.unimi.dsi.fastutil.longs.LongRBTreeSet;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.RequestValidator;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.WatcherBucket;
import org.gridspace.server.engine.entries.WatcherIndex;
import org.gridspace.server.engine.session.AbandonedSessionTable;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.LeasedQueryTable;
import org.gridspace.server.engine.session.Registration;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.SessionTable;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Manages event registrations and sends their events to sessions.
 *
 * <p>A registration receives events for entries that are available to everyone and, if it has a transaction, for
 * entries that are available only to that transaction. It ends when its lease expires, its transaction ends or its
 * session is closed. From feature level 2 on, a registration outlives a session that ends without being closed. The
 * registration stays active, and its events are queued for a later session that inherits the registration.
 */
public final class EventRegistrationManager {
    private static final EventKind[] KINDS = EventKind.values();

    private final EntryStore store;
    private final ApplyContext context;
    private final LeasedQueryTable<Registration> grants;
    private final WatcherIndex<Registration> watches;
    private final AbandonedSessionTable absent;

    EventRegistrationManager(EntryStore store, ApplyContext context, EngineLimits limits) {
        this.store = store;
        this.context = context;
        this.grants = new LeasedQueryTable<>(limits.registrations(), limits.templateBytes());
        this.watches = store.newWatches();
        this.absent = new AbandonedSessionTable(limits);
    }

    public LeasedQueryTable<Registration> grants() {
        return grants;
    }

    /** Returns the sessions that have ended but still have active registrations. */
    public AbandonedSessionTable absent() {
        return absent;
    }

    /** Returns the template index that finds the registrations for an entry. */
    public WatcherIndex<Registration> watches() {
        return watches;
    }

    /** Creates a registration, or refuses the request if the registration limit has been reached. */
    public CommandOutcome register(
            Request.Register request,
            List<CompiledTemplate> patterns,
            SessionState session,
            @Nullable Transaction transaction) {
        if (grants.isFull()) {
            return new CommandOutcome.Refused(
                    Refusal.LIMIT,
                    "the space has reached its limit on event registrations; cancel the leases of unused ones");
        }
        long expiresAt = SpaceTime.after(context.nowMillis(), request.leaseMillis());
        var registration = new Registration(grants.nextId(), request.kind(), patterns, session, transaction, expiresAt);
        add(registration);
        return new CommandOutcome.Registered(registration.id(), registration.sequenceNumber(), expiresAt);
    }

    /** Adds a registration, so that entries are matched against it from now on. */
    public void add(Registration registration) {
        grants.add(registration);
        watches.list(registration);
        if (registration.isAbandoned()) {
            absent.add(registration.session());
        }
    }

    void end(Registration registration) {
        watches.unlist(registration);
        grants.remove(registration);
        forgetIfEmpty(registration.session());
    }

    private void forgetIfEmpty(SessionState session) {
        if (!grants.hasAny(session)) {
            absent.remove(session);
        }
    }

    /** Stores the listener of a registration, so that the space can call it directly after the session has ended. */
    public CommandOutcome deliverDirectly(Request.DeliverDirectly request, SessionState session) {
        Registration registration = grants.get(request.registration());
        if (registration == null || registration.session() != session) {
            return RequestValidator.unknownLease();
        }
        var adoption =
                new Completions.Adoption(registration.id(), request.peer(), request.listener(), request.handback());
        registration.setAdoption(adoption);
        context.adopt(adoption);
        return new CommandOutcome.Done();
    }

    /**
     * Records the successor session that will call the listener of a registration. If the command names no session,
     * none could be found.
     */
    public CommandOutcome adopted(ServiceCommand.Adopted command, SessionTable sessions) {
        Registration registration = grants.get(command.registration());
        if (registration == null || registration.adoption() == null) {
            return RequestValidator.unknownLease();
        }
        registration.setSuccessor(command.heir());
        if (sessions.get(registration.session().number()) == null) {
            sessionEnded(registration, sessions);
        }
        return new CommandOutcome.Done();
    }

    /** Emits the adoption request again for every listener that the space is to call itself. */
    public void resendAdoptions() {
        for (long id : grants.ids()) {
            Registration registration = grants.get(id);
            Completions.Adoption adoption = registration == null ? null : registration.adoption();
            if (adoption != null) {
                context.adopt(adoption);
            }
        }
    }

    /**
     * Handles the registrations of a session that has ended. Those that have a successor session or may still get one
     * remain active.
     *
     * @param closed whether the client closed the session; if not, the other registrations without a transaction also
     *     remain active (from feature level 2 on)
     */
    void endOf(SessionState session, SessionTable sessions, boolean closed) {
        boolean outlived = !closed && context.level() >= 2;
        for (long id : grants.of(session)) {
            Registration registration = grants.get(id);
            if (registration != null) {
                if (outlived && registration.transaction() == null) {
                    abandon(registration);
                }
                sessionEnded(registration, sessions);
            }
        }
    }

    /** Keeps a registration active for a limited time after its session has ended. */
    private void abandon(Registration registration) {
        SessionState session = registration.session();
        SessionState earlierWithSameId = absent.get(session.id());
        if (earlierWithSameId != null
                && earlierWithSameId != session) { // the earlier session's registrations can no longer be inherited
            for (long id : grants.of(earlierWithSameId)) {
                end(Objects.requireNonNull(grants.get(id)));
            }
        }
        grants.abandon(registration, context.nowMillis());
        absent.add(session);
    }

    private void sessionEnded(Registration registration, SessionTable sessions) {
        if (registration.awaitsSuccessor()) {
            return; // its events stay in the old session until a successor is known
        }
        SessionId name = registration.successor();
        SessionState successor = name == null ? null : sessions.get(name);
        if (successor == null) {
            endWithoutSuccessor(registration, name != null);
            return;
        }
        SessionState before = registration.session();
        transfer(registration, successor);
        before.events().forEach(event -> {
            if (event.registration() == registration.id()) {
                postAgain(successor, event);
            }
        });
    }

    private void endWithoutSuccessor(Registration registration, boolean hadOne) {
        Completions.Adoption adoption = registration.adoption();
        if (hadOne && adoption != null && context.level() >= 2 && registration.transaction() == null) {
            abandon(registration);
            registration.clearSuccessor();
            context.adopt(adoption);
        } else if (!registration.isAbandoned()) {
            end(registration);
        }
    }

    private void transfer(Registration registration, SessionState successor) {
        SessionState before = registration.session();
        grants.transfer(registration, successor);
        forgetIfEmpty(before);
    }

    /**
     * Transfers the registrations and queued events of a client's earlier session to its new session. Registrations
     * that belong to a transaction are not transferred.
     */
    public CommandOutcome inherit(Request.InheritRegistrations request, SessionState successor, SessionTable sessions) {
        if (context.level() < 2) {
            return new CommandOutcome.Refused(
                    Refusal.BAD_REQUEST,
                    "the space cannot transfer event registrations to a new session at its current feature level; upgrade"
                            + " all hosts of the space");
        }
        var earlier = new SessionId(request.idHigh(), request.idLow());
        SessionState open = sessions.get(earlier);
        SessionState from = open == null ? absent.get(earlier) : open;
        var inherited = new LongRBTreeSet();
        if (from != null && from != successor) {
            from.events().acknowledge(request.eventsArrived());
            for (long id : grants.of(from)) {
                Registration registration = grants.get(id);
                if (registration != null && registration.transaction() == null) {
                    transfer(registration, successor);
                    inherited.add(id);
                }
            }
            from.events().removeOf(inherited).forEach(event -> postAgain(successor, event));
        }
        return new CommandOutcome.Inherited(inherited.toLongArray());
    }

    private void postAgain(SessionState successor, Completions.Event event) {
        post(
                successor,
                new Completions.Event(
                        successor.number(),
                        successor.events().nextNumber(),
                        event.registration(),
                        event.sequenceNumber(),
                        event.visibility(),
                        event.entry()));
    }

    /** Ends the registrations that belong to a transaction. */
    void endOf(Transaction transaction) {
        for (long id : grants.of(transaction)) {
            Registration registration = grants.get(id);
            if (registration != null) {
                end(registration);
            }
        }
    }

    /**
     * Sends events for an entry that can now be taken by anyone or, if exactly one transaction has a read lock on it,
     * by that transaction.
     */
    void available(long id, AvailabilityCause cause) {
        EntryLock lock = store.lockIfAny(id);
        int readers = lock == null ? 0 : lock.readers().size();
        if (readers > 1) {
            return;
        }
        long reader = lock == null || readers == 0 ? 0 : lock.readers().getLong(0);
        for (Registration registration : interestedIn(id, cause)) {
            Transaction registeredUnder = registration.transaction();
            if (reader == 0 || registeredUnder != null && registeredUnder.id() == reader) {
                sendEvent(registration, id, cause);
            }
        }
    }

    /** Sends events for an uncommitted write to the registrations of the transaction that wrote it. */
    void writtenWithin(Transaction transaction, long id) {
        if (grants.hasAny(transaction)) {
            for (Registration registration : interestedIn(id, AvailabilityCause.WRITTEN)) {
                if (registration.transaction() == transaction) {
                    sendEvent(registration, id, AvailabilityCause.WRITTEN);
                }
            }
        }
    }

    /** Returns the registrations that match an entry and the cause of its availability, in ascending order of ID. */
    private Collection<Registration> interestedIn(long id, AvailabilityCause cause) {
        TypeNode type = store.typeOf(id);
        byte[] fields = store.table().fields(id);
        List<WatcherBucket<Registration>> lines = watches.bucketsFor(type, fields);
        if (lines.isEmpty()) {
            return List.of();
        }
        var interested = new Long2ObjectRBTreeMap<Registration>();
        for (WatcherBucket<Registration> line : lines) {
            for (EventKind kind : KINDS) {
                if (cause.concerns(kind)) {
                    collect(line.of(kind.ordinal()), type, fields, interested);
                }
            }
        }
        return interested.values();
    }

    private static void collect(
            Collection<Registration> line,
            TypeNode type,
            byte[] fields,
            Long2ObjectRBTreeMap<Registration> interested) {
        for (Registration registration : line) {
            if (registration.matches(type, fields)) {
                interested.put(registration.id(), registration);
            }
        }
    }

    private void sendEvent(Registration registration, long id, AvailabilityCause cause) {
        SessionState session = registration.session();
        FoundEntry entry = registration.kind() == EventKind.WRITTEN ? null : store.found(id);
        if (entry != null) {
            store.typeOf(id).statistics().list();
        }
        var event = new Completions.Event(
                session.number(),
                session.events().nextNumber(),
                registration.id(),
                registration.nextSequenceNumber(),
                cause.isVisibility(),
                entry);
        post(session, event);
    }

    private void post(SessionState session, Completions.Event event) {
        session.events().add(event);
        if (session.isAttached()) {
            context.emitEvent(event);
        } else {
            absent.limitEvents(session);
        }
    }
}
