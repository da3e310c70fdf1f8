package org.gridspace.server.engine;

import static org.gridspace.server.engine.entries.Checks.refused;

import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Question;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Inquiry;
import org.gridspace.server.engine.command.Level;
import org.gridspace.server.engine.command.Notes;
import org.gridspace.server.engine.command.Outcome;
import org.gridspace.server.engine.command.PlainCommand;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.server.engine.image.SpaceImage;
import org.gridspace.server.engine.insight.Insights;
import org.gridspace.server.engine.session.OutOfScope;
import org.gridspace.server.engine.session.Scope;
import org.gridspace.server.engine.session.Session;
import org.gridspace.server.engine.session.Sessions;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.Turn;
import org.gridspace.server.engine.work.Endings;
import org.gridspace.server.engine.work.LockWork;
import org.gridspace.server.engine.work.Matching;
import org.gridspace.server.engine.work.Questions;
import org.gridspace.server.engine.work.RequestWork;
import org.gridspace.server.engine.work.ScopeGate;
import org.gridspace.server.engine.work.ScopeView;
import org.gridspace.server.engine.work.Scopes;
import org.gridspace.server.engine.work.ServiceWork;
import org.gridspace.server.engine.work.SessionWork;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.server.engine.work.Terms;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Operation;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one space. The same commands at the same moments give the same outcomes and the same state
 * everywhere. Confined to one thread.
 *
 * <p>Whatever is due at a command's moment ends before the command is applied. Nothing that a client can send makes
 * {@link #apply} throw; what can't be done is {@link Outcome.Refused} and has changed nothing.
 */
public final class SpaceEngine {
    private final SpaceState state;
    private final Turn turn;
    private final Sessions sessions;
    private final Matching matching;
    private final Endings endings;
    private final Terms terms;
    private final LockWork lockWork;
    private final SessionWork sessionWork;
    private final ServiceWork serviceWork;
    private final RequestWork requestWork;
    private final ScopeGate gate;
    private final Questions questions;
    private final Insights insights;

    /** An empty space; {@code hashSeed} keys the hash indexes, is known to no client, and may be another one on each replica. */
    public SpaceEngine(long hashSeed) {
        this(hashSeed, EngineLimits.DEFAULT);
    }

    /** An empty space with limits of its own. */
    public SpaceEngine(long hashSeed, EngineLimits limits) {
        this(hashSeed, limits, Polling.DEFAULT);
    }

    /** An empty space with limits of its own, which asks foreign transactions' managers at these intervals. */
    public SpaceEngine(long hashSeed, EngineLimits limits, Polling polling) {
        this(new FieldHash(hashSeed), limits, polling);
    }

    SpaceEngine(FieldHash hash, EngineLimits limits) {
        this(hash, limits, Polling.DEFAULT);
    }

    SpaceEngine(FieldHash hash, EngineLimits limits, Polling polling) {
        state = new SpaceState(hash, limits, polling);
        turn = state.turn();
        sessions = state.sessions();
        matching = state.matching();
        endings = state.endings();
        terms = new Terms(state);
        lockWork = new LockWork(state);
        sessionWork = new SessionWork(state, terms);
        serviceWork = new ServiceWork(state, terms);
        requestWork = new RequestWork(state, lockWork, sessionWork);
        gate = new ScopeGate(state);
        questions = new Questions(state);
        insights = new Insights(state);
        SpaceImage.of(state); // loads the classes for that, so that the first image of a full space is quick
    }

    /**
     * Applies a command.
     *
     * @param command what to do
     * @param nowMillis space time, which never decreases (a smaller value counts as the last one)
     * @param completions receives the outcomes of earlier requests that end now
     * @return the outcome of this command, {@link Outcome.Blocked} if it comes later
     */
    public Outcome apply(Command command, long nowMillis, Completions completions) {
        turn.begin(nowMillis, completions);
        if (command instanceof ServiceCommand.BeginTerm term) {
            terms.begin(term);
        }
        endings.expire();
        lockWork.settle();
        matching.settle();
        Outcome outcome = command instanceof Command.OfSession request ? answer(request) : answer(command);
        lockWork.settle();
        matching.settle();
        return outcome;
    }

    /**
     * Answers a command that only asks, from the state after the last command that was applied.
     *
     * @return null if it isn't answered without being applied
     */
    public @Nullable Outcome ask(Command command) {
        return questions.answer(command);
    }

    /**
     * Begins to answer somebody who looks into the space. Goes on whenever it's asked to, in between of commands.
     *
     * @param notes what is known beside the state
     */
    public Inquiry inquire(Question question, Notes notes) {
        return insights.begin(question, notes);
    }

    /** The numbers that were given last: who notes them now and then knows later when one was given. */
    public Marks marks() {
        return new Marks(
                state.contents().lastId(),
                state.waits().lastOrder(),
                state.transactions().lastId());
    }

    /** The text that says who may do what; empty if the space was given none. */
    public String access() {
        return state.access();
    }

    /** The type with that number; null if there is none. */
    public @Nullable EntryType type(int number) {
        var node = state.types().node(number);
        return node == null ? null : node.type();
    }

    /** How many sessions there are. */
    public int sessionCount() {
        return sessions.size();
    }

    /** Whether there is a session with that number. */
    public boolean hasSession(long session) {
        return sessions.get(session) != null;
    }

    /** How many transactions haven't ended. */
    public int transactionCount() {
        return state.transactions().size();
    }

    /** Whether there is a transaction with that number which belongs to no session. */
    public boolean isShared(long transaction) {
        Transaction known = state.transactions().get(transaction);
        return known != null && known.session() == null;
    }

    /** Whether a session may only see what belongs to its job. */
    public boolean isScoped(long session) {
        Session known = sessions.get(session);
        return known == null || known.scope() != null;
    }

    /** Tells again what is to be done outside and has no result yet: for who takes over from another that did so. */
    public void retell(Completions completions) {
        turn.begin(turn.nowMillis(), completions);
        state.transactionWork().retell();
        state.registrations().retell();
    }

    /** The other managers that have a promise of the space's, and haven't said yet what they decide. */
    public Set<String> promised() {
        return state.transactionWork().enlistments().promised();
    }

    /** The state as it is now: quickly caught, in a few milliseconds for a million entries, and written later. */
    public EngineImage image() {
        return SpaceImage.of(state)::writeTo;
    }

    /**
     * An engine in the state that an image holds: from here on it does the same as the one that the image was made of.
     *
     * @param image read to the end of the image and no further; not closed
     * @param hashSeed as for a new engine, maybe another one than before
     * @param limits those that the image's engine had
     * @param polling as for a new engine
     * @throws IOException if the image can't be read or isn't one; the message says at which byte
     */
    public static SpaceEngine restore(InputStream image, long hashSeed, EngineLimits limits, Polling polling)
            throws IOException {
        return restore(image, new FieldHash(hashSeed), limits, polling);
    }

    static SpaceEngine restore(InputStream image, FieldHash hash, EngineLimits limits, Polling polling)
            throws IOException {
        var engine = new SpaceEngine(hash, limits, polling);
        SpaceImage.restore(image, engine.state);
        return engine;
    }

    /** When the next lease, timeout or transaction ends: a tick is due then. {@link Long#MAX_VALUE} for never. */
    public long nextDeadlineMillis() {
        return endings.nextDeadlineMillis();
    }

    /** Bits that no client knows, made of this engine's hash seed: what a {@link ServiceCommand.BeginTerm} brings along. */
    public long secret() {
        return Scopes.secret(state.contents().hash());
    }

    /** The level that all commands so far have brought the space to; see {@link Level}. */
    public int level() {
        return turn.level();
    }

    /** The moment of the last command. */
    public long nowMillis() {
        return turn.nowMillis();
    }

    /** What the space consists of. */
    SpaceState state() {
        return state;
    }

    private Outcome answer(Command.OfSession command) {
        Operation request = command.request();
        Session session = sessions.get(command.session());
        if (session == null) {
            return refused(Refusal.SESSION_ENDED, "no such session");
        }
        Outcome before = requestWork.before(request, session);
        Scope scope = session.scope();
        if (scope == null) {
            return before != null ? before : requestWork.perform(request, session);
        }
        return scope.outward(before != null ? before : answerWithin(scope, request, session));
    }

    /** Where a scoped session's requests are done: none gets by the gate. */
    private Outcome answerWithin(Scope scope, Operation request, Session session) {
        try {
            ScopeView view = gate.view(session, scope);
            Outcome outcome = requestWork.perform(gate.pass(request, view), session);
            view.done(outcome);
            return outcome;
        } catch (OutOfScope e) {
            return e.refusal();
        }
    }

    private Outcome answer(Command command) {
        if (command instanceof PlainCommand plain) {
            Session session = sessions.get(plain.session());
            if (session == null && plain.session() != 0) {
                return refused(Refusal.SESSION_ENDED, "no such session");
            }
            Scope scope = session == null ? null : session.scope();
            return session == null || scope == null
                    ? plain.accept(sessionWork)
                    : scope.outward(answerWithin(scope, plain, session));
        }
        return ((ServiceCommand) command).accept(serviceWork);
    }

    private Outcome answerWithin(Scope scope, PlainCommand command, Session session) {
        try {
            return gate.pass(command, gate.view(session, scope)).accept(sessionWork);
        } catch (OutOfScope e) {
            return e.refusal();
        }
    }
}
