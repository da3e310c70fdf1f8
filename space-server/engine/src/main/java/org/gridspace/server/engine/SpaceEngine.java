package org.gridspace.server.engine;

import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.gridspace.insight.Question;
import org.gridspace.server.engine.command.ClockState;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.IndexMemory;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.command.InspectionTask;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.ValueStore;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.insight.SpaceInspector;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.OutOfScopeException;
import org.gridspace.server.engine.session.SessionScope;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.SessionTable;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.snapshot.SpaceSnapshot;
import org.gridspace.server.engine.work.EntryMatcher;
import org.gridspace.server.engine.work.HistoryRing;
import org.gridspace.server.engine.work.LeaderTermHandler;
import org.gridspace.server.engine.work.LockRequestHandler;
import org.gridspace.server.engine.work.ReadOnlyCommandHandler;
import org.gridspace.server.engine.work.ResidenceReview;
import org.gridspace.server.engine.work.ScopeAccessChecker;
import org.gridspace.server.engine.work.ScopeManager;
import org.gridspace.server.engine.work.ScopedCommandFilter;
import org.gridspace.server.engine.work.ServiceCommandHandler;
import org.gridspace.server.engine.work.SessionCommandHandler;
import org.gridspace.server.engine.work.SessionRequestDispatcher;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.server.engine.work.TerminationHandler;
import org.gridspace.wire.Operation;
import org.jspecify.annotations.Nullable;

/**
 * The deterministic state machine of one space. The same commands with the same timestamps produce the same outcomes
 * and the same state on every replica. Confined to one thread.
 *
 * <p>Leases and timeouts that are due at a command's timestamp expire before the command is applied. No client input
 * can make {@link #apply} throw. A command that cannot be executed returns {@link CommandOutcome.Refused} and changes nothing.
 */
public final class SpaceEngine {
    private final SpaceState state;
    private final ApplyContext context;
    private final SessionTable sessions;
    private final EntryMatcher matcher;
    private final TerminationHandler terminations;
    private final LeaderTermHandler termHandler;
    private final LockRequestHandler lockHandler;
    private final SessionCommandHandler sessionHandler;
    private final ServiceCommandHandler serviceWork;
    private final SessionRequestDispatcher requestWork;
    private final ScopedCommandFilter gate;
    private final ReadOnlyCommandHandler questions;
    private final SpaceInspector inspector;
    private final ResidenceReview residence;

    /**
     * Creates an empty space. {@code hashSeed} is the key of the hash indexes; it must be secret from clients and may
     * differ between replicas.
     */
    public SpaceEngine(long hashSeed) {
        this(hashSeed, EngineLimits.DEFAULT);
    }

    /** Creates an empty space with the given limits. */
    public SpaceEngine(long hashSeed, EngineLimits limits) {
        this(hashSeed, limits, Polling.DEFAULT);
    }

    /**
     * Creates an empty space with the given limits and the given intervals for polling external transaction managers.
     */
    public SpaceEngine(long hashSeed, EngineLimits limits, Polling polling) {
        this(new FieldHash(hashSeed), limits, polling);
    }

    SpaceEngine(FieldHash hash, EngineLimits limits, Polling polling) {
        state = new SpaceState(hash, limits, polling);
        context = state.context();
        sessions = state.sessions();
        matcher = state.matcher();
        terminations = state.terminations();
        termHandler = new LeaderTermHandler(state);
        lockHandler = new LockRequestHandler(state);
        sessionHandler = new SessionCommandHandler(state, termHandler);
        serviceWork = new ServiceCommandHandler(state, termHandler);
        requestWork = new SessionRequestDispatcher(state, lockHandler, sessionHandler);
        gate = new ScopedCommandFilter(state);
        questions = new ReadOnlyCommandHandler(state);
        inspector = new SpaceInspector(state);
        residence = new ResidenceReview(state);
        SpaceSnapshot.of(state, null); // preloads classes so that the first real snapshot is fast
    }

    /**
     * Applies a command.
     *
     * @param command the command to apply
     * @param nowMillis the space time, which never decreases (a smaller value is treated as the previous one)
     * @param completions receives the outcomes of earlier requests that complete now
     * @return the command's outcome, or {@link CommandOutcome.Blocked} if the outcome is delivered later
     */
    public CommandOutcome apply(Command command, long nowMillis, Completions completions) {
        context.begin(nowMillis, completions);
        state.history().actAs(null);
        state.store().largeValues().beginCommand();
        if (command instanceof ServiceCommand.BeginTerm term) {
            termHandler.begin(term);
        } else if (command instanceof ServiceCommand.SetClock set && level() >= FeatureLevel.CLOCK) {
            state.store().setClock(set.state(), context.nowMillis());
        }
        terminations.expire();
        lockHandler.processPendingChanges();
        matcher.serveClaims();
        matcher.processRemovals();
        CommandOutcome outcome = command instanceof Command.OfSession request ? answer(request) : answer(command);
        lockHandler.processPendingChanges();
        matcher.serveClaims();
        matcher.processRemovals();
        state.store().turns().sweep();
        state.store().groups().keepUp();
        state.store().trimIndexes();
        residence.runIfDue();
        return outcome;
    }

    /**
     * Answers a read-only command from the current state, without applying it.
     *
     * @return the outcome, or null if the command must be applied to be answered
     */
    public @Nullable CommandOutcome answerReadOnly(Command command) {
        return questions.answer(command);
    }

    /**
     * Starts to answer a question from an inspection client. The caller advances the returned inspection in steps,
     * between commands.
     *
     * @param metadata information about the space that is not part of the replicated state
     */
    public InspectionTask inspect(Question question, InspectionMetadata metadata) {
        return inspector.begin(question, metadata);
    }

    /** Lets inspection clients see how the queues develop, which changes no outcome. Call it about once a second. */
    public void sampleQueues(long nowMillis) {
        inspector.sample(nowMillis);
    }

    /** Records how many handlers a session can run at once for a type, which changes no outcome. */
    public void reportSlots(long session, int type, int slots) {
        TypeNode node = state.types().node(type);
        if (node != null) {
            node.statistics().flow().reportSlots(session, slots);
        }
    }

    /**
     * Starts to record the histories of entries, which changes no outcome.
     *
     * @param limitBytes supplies the memory that the history may use
     * @param clientNames returns the name of a session's client, or an empty string if it is unknown
     */
    public void keepHistory(LongSupplier limitBytes, LongFunction<String> clientNames) {
        state.history().start(limitBytes, clientNames);
    }

    /** Makes the engine ask before it spends memory on indexes, which changes no outcome. */
    public void limitIndexes(IndexMemory memory) {
        state.store().limitIndexes(memory);
    }

    /** Lets entries with large values leave the heap, which changes no outcome. Call it before the first command. */
    public void keepValuesIn(ValueStore values) {
        state.store().largeValues().keepIn(values);
    }

    /** Lets large values go to disk sooner, which changes no outcome. A replica that does not lead calls it after each command. */
    public void shortenResidence() {
        residence.runIfKeptMuch();
    }

    /** Returns the store from which the entries that outcomes have as heads can be read. */
    public ValueStore values() {
        return state.store().largeValues().values();
    }

    /**
     * Lets time pass for the user's entries alone. The next command expires and releases those that are then due. This is no
     * command, so it suits only a space that is neither stored nor replicated.
     */
    public void ageEntries(long millis) {
        state.store().age(millis, context.nowMillis());
    }

    /** Releases the oldest part of the history if its limit has been lowered. */
    public void trimHistory() {
        HistoryRing ring = state.history().ring();
        if (ring != null) {
            ring.trim();
        }
    }

    /**
     * Returns the most recently assigned IDs. A caller that samples them periodically can later tell when an ID was
     * assigned.
     */
    public IdCounters idCounters() {
        return new IdCounters(
                state.store().lastId(),
                state.waits().lastOrder(),
                state.transactions().lastId());
    }

    /** Returns the text of the space's access rules, or an empty string if none were set. */
    public String access() {
        return state.access();
    }

    /** Returns how often this engine has examined an entry. This measure of its work is not part of the replicated state. */
    public long examinedEntries() {
        return state.store().table().lookups();
    }

    /** Returns the number of sessions. */
    public int sessionCount() {
        return sessions.size();
    }

    /** Returns whether a session with the given number exists. */
    public boolean hasSession(long session) {
        return sessions.get(session) != null;
    }

    /** Returns the number of unfinished transactions. */
    public int transactionCount() {
        return state.transactions().size();
    }

    /** Returns whether the given transaction exists and belongs to no session. */
    public boolean isShared(long transaction) {
        Transaction known = state.transactions().get(transaction);
        return known != null && known.session() == null;
    }

    /** Returns whether the session is restricted to the entries of its job. Also true for an unknown session. */
    public boolean isScoped(long session) {
        SessionState known = sessions.get(session);
        return known == null || known.scope() != null;
    }

    /** Emits all external effects that have no result yet again, so that a new leader can perform them. */
    public void reemitEffects(Completions completions) {
        context.begin(context.nowMillis(), completions);
        state.transactionHandler().resendEffects();
        state.registrations().resendAdoptions();
    }

    /**
     * Returns the names of the external transaction managers for which the space has prepared a transaction and still
     * awaits the decision.
     */
    public Set<String> preparedManagers() {
        return state.transactionHandler().externalParticipant().preparedManagers();
    }

    /**
     * Captures a snapshot of the current state, to be written later. Capturing takes a few milliseconds for a million
     * entries.
     */
    public EngineImage image() {
        return SpaceSnapshot.of(state, null)::writeTo;
    }

    /**
     * Captures a snapshot that leaves the entries on disk where they are. It can be restored only with their store.
     *
     * @param heads receives the IDs of these entries while the snapshot is written
     */
    public EngineImage shortImage(LongConsumer heads) {
        return SpaceSnapshot.of(state, heads)::writeTo;
    }

    /**
     * Restores an engine from a snapshot. The result behaves exactly like the engine from which the snapshot was taken.
     *
     * @param image the snapshot, which is read to its end and no further, and is not closed
     * @param hashSeed the key of the hash indexes, which may differ from the original engine's
     * @param limits the limits of the original engine
     * @param polling the intervals for polling external transaction managers
     * @throws IOException if the snapshot cannot be read or is malformed; the message gives the byte offset
     */
    public static SpaceEngine restore(InputStream image, long hashSeed, EngineLimits limits, Polling polling)
            throws IOException {
        return restore(image, hashSeed, limits, polling, ValueStore.NONE);
    }

    /** Restores an engine that keeps its large values in the given store, which must be empty. */
    public static SpaceEngine restore(
            InputStream image, long hashSeed, EngineLimits limits, Polling polling, ValueStore values)
            throws IOException {
        return restore(image, new FieldHash(hashSeed), limits, polling, values);
    }

    static SpaceEngine restore(
            InputStream image, FieldHash hash, EngineLimits limits, Polling polling, ValueStore values)
            throws IOException {
        var engine = new SpaceEngine(hash, limits, polling);
        engine.keepValuesIn(values);
        SpaceSnapshot.restore(image, engine.state);
        engine.residence.run(); // for the groups of blocked claims
        return engine;
    }

    /**
     * Returns the time at which the next lease, timeout or transaction expires and a tick is due, or
     * {@link Long#MAX_VALUE} if there is none.
     */
    public long nextDeadlineMillis() {
        return terminations.nextDeadlineMillis();
    }

    /** Returns how many of the user's entries and keys expire by the given time. It may visit all entries. */
    public int leasesEndingBy(long millis) {
        return state.store().leasesEndingBy(millis);
    }

    /** Returns the state of the last {@link ServiceCommand.SetClock}. */
    public ClockState clock() {
        return state.store().attempts().clock();
    }

    /**
     * Returns a secret for {@link ServiceCommand.BeginTerm}. It is derived from this engine's hash seed and is unknown
     * to clients.
     */
    public long secret() {
        return ScopeManager.secret(state.store().hash());
    }

    /** Returns the current feature level of the space; see {@link FeatureLevel}. */
    public int level() {
        return context.level();
    }

    /** Returns the space time of the last command. */
    public long nowMillis() {
        return context.nowMillis();
    }

    /** Returns the components of the space's state. */
    SpaceState state() {
        return state;
    }

    private CommandOutcome answer(Command.OfSession command) {
        Operation request = command.request();
        SessionState session = sessions.get(command.session());
        if (session == null) {
            return CommandOutcome.Refused.SESSION_ENDED;
        }
        state.history().actAs(session);
        CommandOutcome before = requestWork.before(request, session);
        SessionScope scope = session.scope();
        if (scope == null) {
            return before != null ? before : requestWork.perform(request, session);
        }
        return scope.outward(before != null ? before : answerWithin(scope, request, session));
    }

    /** Executes a scoped session's request. Every such request must pass the scope check here. */
    private CommandOutcome answerWithin(SessionScope scope, Operation request, SessionState session) {
        try {
            ScopeAccessChecker view = gate.view(session, scope);
            CommandOutcome outcome = requestWork.perform(gate.filter(request, view), session);
            view.recordWrites(outcome);
            return outcome;
        } catch (OutOfScopeException e) {
            return e.refusal();
        }
    }

    private CommandOutcome answer(Command command) {
        if (command instanceof IdempotentCommand plain) {
            SessionState session = sessions.get(plain.session());
            if (session == null && plain.session() != 0) {
                return CommandOutcome.Refused.SESSION_ENDED;
            }
            state.history().actAs(session);
            SessionScope scope = session == null ? null : session.scope();
            return session == null || scope == null
                    ? plain.accept(sessionHandler)
                    : scope.outward(answerWithin(scope, plain, session));
        }
        return ((ServiceCommand) command).accept(serviceWork);
    }

    private CommandOutcome answerWithin(SessionScope scope, IdempotentCommand command, SessionState session) {
        try {
            return gate.filter(command, gate.view(session, scope)).accept(sessionHandler);
        } catch (OutOfScopeException e) {
            return e.refusal();
        }
    }
}
