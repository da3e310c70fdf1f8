package org.gridspace.server.engine.work;

import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.server.engine.entries.RequestValidator;
import org.gridspace.server.engine.entries.TypeTree;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.BlockedRequestTable;
import org.gridspace.server.engine.session.SessionTable;
import org.gridspace.server.engine.session.TransactionTable;

/**
 * The complete state of a space, together with the components that operate on it. The engine applies commands to this
 * object, and snapshots are taken from it and restored into it.
 */
public final class SpaceState {
    private final ApplyContext context;
    private final EngineLimits limits;
    private final TypeTree types;
    private final EntryStore store;
    private final BlockedRequestTable waits;
    private final TransactionTable transactions;
    private final SessionTable sessions;
    private final EntryMatcher matcher;
    private final EventRegistrationManager registrations;
    private final MatchSetManager matchSets;
    private final ScopeManager scopes;
    private final LockTable locks;
    private final SharedHeapTable heaps;
    private final UnconfirmedTakeManager takes;
    private final TerminationHandler terminations;
    private final TransactionRequestHandler transactionHandler;
    private final RequestValidator validator;
    private final HistoryRecorder history;
    private String access = "";

    /** Creates an empty space. */
    public SpaceState(FieldHash hash, EngineLimits limits, Polling polling) {
        this.limits = limits;
        context = new ApplyContext();
        types = new TypeTree(limits.types(), context::level);
        store = new EntryStore(types, hash);
        waits = new BlockedRequestTable(store.newWatches(), limits);
        transactions = new TransactionTable(limits.transactions());
        sessions = new SessionTable(limits);
        locks = new LockTable(context);
        heaps = new SharedHeapTable(context, locks);
        history = new HistoryRecorder(store, context);
        matcher = new EntryMatcher(store, waits, transactions, context, limits, history);
        registrations = new EventRegistrationManager(store, context, limits);
        matchSets = new MatchSetManager(store, matcher, context, limits);
        scopes = new ScopeManager(sessions, transactions, store, types, limits);
        takes = new UnconfirmedTakeManager(store, matcher, context);
        terminations = new TerminationHandler(
                store,
                waits,
                transactions,
                sessions,
                matcher,
                registrations,
                matchSets,
                scopes,
                locks,
                heaps,
                takes,
                context,
                history);
        validator = new RequestValidator(types, store, limits, context::level);
        transactionHandler =
                new TransactionRequestHandler(store, transactions, sessions, terminations, validator, context, polling);
    }

    /** Returns the context of the command that is being applied. */
    public ApplyContext context() {
        return context;
    }

    /** Returns the text of the access rules, or an empty string if the space has none. */
    public String access() {
        return access;
    }

    /** Replaces the text of the access rules. */
    public void access(String text) {
        access = text;
    }

    /** Returns the resource limits of the space. */
    public EngineLimits limits() {
        return limits;
    }

    /** Returns the manager of takes that clients have not acknowledged. */
    public UnconfirmedTakeManager takes() {
        return takes;
    }

    /** Returns the recorder of the entries' histories. */
    public HistoryRecorder history() {
        return history;
    }

    /** Returns the defined entry types. */
    public TypeTree types() {
        return types;
    }

    /** Returns the entries. */
    public EntryStore store() {
        return store;
    }

    /** Returns the blocked read and take requests. */
    public BlockedRequestTable waits() {
        return waits;
    }

    /** Returns the unfinished transactions. */
    public TransactionTable transactions() {
        return transactions;
    }

    /** Returns the open sessions. */
    public SessionTable sessions() {
        return sessions;
    }

    /** Returns the component that matches requests with entries. */
    public EntryMatcher matcher() {
        return matcher;
    }

    /** Returns the event registrations. */
    public EventRegistrationManager registrations() {
        return registrations;
    }

    /** Returns the open match sets. */
    public MatchSetManager matchSets() {
        return matchSets;
    }

    /** Returns the manager of scoped sessions. */
    public ScopeManager scopes() {
        return scopes;
    }

    /** Returns the locks that are owned or waited for. */
    public LockTable locks() {
        return locks;
    }

    /** Returns the heaps of shared objects. */
    public SharedHeapTable heaps() {
        return heaps;
    }

    /** Returns the component that ends transactions, sessions and entries. */
    public TerminationHandler terminations() {
        return terminations;
    }

    /** Returns the handler for transaction requests. */
    public TransactionRequestHandler transactionHandler() {
        return transactionHandler;
    }

    /** Returns the validator for the entries and templates that clients send. */
    public RequestValidator validator() {
        return validator;
    }
}
