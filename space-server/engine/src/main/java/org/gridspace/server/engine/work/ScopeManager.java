package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.badLease;
import static org.gridspace.server.engine.entries.RequestValidator.refused;
import static org.gridspace.server.engine.entries.RequestValidator.unknownTransaction;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.server.engine.entries.TypeTree;
import org.gridspace.server.engine.session.OutOfScopeException;
import org.gridspace.server.engine.session.SessionScope;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.SessionTable;
import org.gridspace.server.engine.session.SharedScopeState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Request;

/**
 * Opens scoped sessions, which are the restricted sessions of tasks. Also limits the resources, such as entry types,
 * that the sessions of one scope (the tasks of one job) can consume permanently.
 */
public final class ScopeManager {
    /** Maximum number of scoped sessions that one session can have open. */
    public static final int MAX_SCOPED_SESSIONS_PER_PARENT = 1024;
    /** Maximum number of entry types that one scoped session can define. */
    public static final int MAX_TYPES = 64;
    /** Maximum total number of classes in all entry types that the sessions of one scope ever define. */
    public static final int MAX_CLASSES_PER_SCOPE = 256;
    /** Minimum interval between two cleanups of scopes that have no sessions. */
    private static final long CLEANUP_INTERVAL_MILLIS = 10_000;
    /** Maximum total length of the class, field and field type names in one entry type. */
    static final int MAX_TYPE_CHARS = 64 << 10;

    private final SessionTable sessions;
    private final TransactionTable transactions;
    private final EntryStore store;
    private final TypeTree types;
    private final int maxCreatedTypes;
    private final Map<SharedScopeState.Key, SharedScopeState> ledgers = new HashMap<>();
    private long key;
    private boolean keyed;
    private int createdTypes;
    private long nextCleanupMillis = Long.MIN_VALUE;

    ScopeManager(
            SessionTable sessions,
            TransactionTable transactions,
            EntryStore store,
            TypeTree types,
            EngineLimits limits) {
        this.sessions = sessions;
        this.transactions = transactions;
        this.store = store;
        this.types = types;
        this.maxCreatedTypes = limits.types() / 2;
        this.key = secret(store.hash());
    }

    public static long secret(FieldHash hash) {
        return hash.of(0, 0);
    }

    /** Sets the secret key with which the IDs of scoped sessions are encrypted, unless a key is already set. */
    void key(long secret) {
        if (!keyed) {
            key = secret;
            keyed = true;
        }
    }

    /** Discards the secret key, so that the next leader term sets a new one. */
    void forgetKey() {
        key = secret(store.hash());
        keyed = false;
    }

    /** Removes the scopes that have no sessions and no remaining state, unless the last cleanup was recent. */
    private void removeUnusedScopes(long nowMillis) {
        if (nowMillis < nextCleanupMillis) {
            return;
        }
        nextCleanupMillis = SpaceTime.after(nowMillis, CLEANUP_INTERVAL_MILLIS);
        ledgers.values().removeIf(ledger -> {
            if (ledger.sessions() == 0) {
                ledger.quota().purgeRemovedEntries(store.table());
                ledger.locks().forgetToken(nowMillis);
            }
            return ledger.isUnused();
        });
    }

    /** Opens a scoped session. */
    public CommandOutcome open(Request.OpenScope request, SessionState parent, long nowMillis) {
        if (request.leaseMillis() <= 0 || request.longestLeaseMillis() <= 0) {
            return badLease();
        }
        Transaction hold = transactions.get(parent, request.transaction());
        if (hold == null || hold.session() != parent || hold.commitProtocol() != null) {
            return unknownTransaction(request.transaction());
        }
        var id = new SessionId(request.idHigh(), request.idLow());
        if (sessions.get(id) != null) {
            return refused(Refusal.BAD_REQUEST, "the requested session ID is already in use");
        }
        byte[] value;
        try {
            value = value(hold, request.field());
        } catch (OutOfScopeException e) {
            return e.refusal();
        }
        if (parent.scopes() >= MAX_SCOPED_SESSIONS_PER_PARENT) {
            return refused(
                    Refusal.LIMIT,
                    "cannot open a scoped session: the parent session already has the maximum number of scoped sessions");
        }
        SessionState session = sessions.open(id, request.leaseMillis(), nowMillis);
        if (session == null) {
            return CommandOutcome.Refused.TOO_MANY_SESSIONS;
        }
        session.detach();
        removeUnusedScopes(nowMillis);
        SharedScopeState ledger =
                ledgers.computeIfAbsent(SharedScopeState.Key.of(request.field(), value), SharedScopeState::new);
        makeScoped(session, ledger, parent, hold, request.longestLeaseMillis(), key);
        return new CommandOutcome.Done();
    }

    /** Turns a session to which no client has attached yet into a scoped session. */
    public SessionScope makeScoped(
            SessionState session,
            SharedScopeState ledger,
            SessionState parent,
            Transaction hold,
            long longest,
            long secret) {
        var scope = new SessionScope(ledger, parent, hold, longest, session.number(), secret, types, store.hash());
        session.setScope(scope);
        ledger.count(1);
        parent.countScopes(1);
        hold.scopes().add(session);
        return scope;
    }

    /**
     * The state that is common to all scopes, as stored in a snapshot. {@code key} is the secret key, or 0 if no leader
     * term has set it yet.
     */
    public record GlobalState(boolean keyed, long key, int createdTypes, long nextCleanupMillis) {}

    public GlobalState globalState() {
        return new GlobalState(keyed, keyed ? key : 0, createdTypes, nextCleanupMillis);
    }

    public void restore(GlobalState globalState) {
        keyed = globalState.keyed();
        key = keyed ? globalState.key() : key;
        createdTypes = globalState.createdTypes();
        nextCleanupMillis = globalState.nextCleanupMillis();
    }

    /** Releases the scope of a session that has ended. Does nothing if the session was not scoped. */
    void ended(SessionState session) {
        SessionScope scope = session.scope();
        if (scope == null) {
            return;
        }
        scope.hold().scopes().remove(session);
        scope.parent().countScopes(-1);
        SharedScopeState ledger = scope.ledger();
        ledger.count(-1);
        if (ledger.isUnused()) {
            ledgers.remove(ledger.key());
        }
    }

    /**
     * Checks that a scoped session may define an entry type, and counts the type against its limits. A space never
     * removes a type, so each scope has a quota of types, and all scopes together may use only half of the space's type
     * limit. Until that half is used up, the result does not depend on whether another session has already defined the
     * type.
     *
     * @throws OutOfScopeException if a limit would be exceeded
     */
    void admit(EntryType type, SessionScope scope) {
        int chars = 0;
        for (EntryType.Level level : type.levels()) {
            chars += level.className().length();
            for (EntryType.Field field : level.fields()) {
                chars += field.name().length() + field.typeName().length();
            }
        }
        if (chars > MAX_TYPE_CHARS) {
            throw new OutOfScopeException(
                    Refusal.LIMIT,
                    "the class, field and field type names of the entry class are too long in total for use in a task; shorten them");
        }
        SharedScopeState ledger = scope.ledger();
        if (!scope.types().knows(types.find(type)) && scope.types().defined() >= MAX_TYPES) {
            throw new OutOfScopeException(Refusal.LIMIT, "the task uses too many different entry classes; use fewer");
        }
        if (!ledger.hasDefined(type)) {
            int missing = types.missing(type);
            if (ledger.levels() + type.levels().size() > MAX_CLASSES_PER_SCOPE
                    || missing > 0 && createdTypes + missing > maxCreatedTypes) {
                throw new OutOfScopeException(
                        Refusal.LIMIT,
                        "the job uses too many different entry classes, or the space has reached its limit on entry classes"
                                + " defined by tasks; use fewer, or let the program use them first");
            }
            createdTypes += missing;
            ledger.addDefinedType(type, missing > 0);
        }
        if (!scope.types().knows(types.find(type))) {
            scope.types().countDefined();
        }
    }

    public Map<SharedScopeState.Key, SharedScopeState> ledgers() {
        return ledgers;
    }

    private byte[] value(Transaction hold, String field) {
        if (hold.taken().size() != 1 || !store.table().contains(hold.taken().firstLong())) {
            throw new OutOfScopeException(
                    Refusal.BAD_REQUEST,
                    "cannot open a scoped session: the transaction must have taken exactly one entry, which must still exist");
        }
        long id = hold.taken().firstLong();
        byte[] fields = store.largeValues().fieldsForCommand(id);
        byte[] value = null;
        int at = 0;
        for (EntryType.Field each : store.typeOf(id).type().fields()) {
            int next = PackedFields.next(fields, at);
            if (each.name().equals(field)) {
                int start = PackedFields.valueStart(fields, at);
                if (start < 0 || next - start > SharedScopeState.MAX_VALUE_BYTES) {
                    throw new OutOfScopeException(
                            Refusal.BAD_REQUEST,
                            "cannot open a scoped session: the field that defines the scope is null or too large in the taken entry");
                }
                byte[] candidate = Arrays.copyOfRange(fields, start, next);
                if (value != null && !Arrays.equals(value, candidate)) {
                    throw new OutOfScopeException(
                            Refusal.BAD_REQUEST,
                            "cannot open a scoped session: the taken entry has two fields with the name of the scope's field, and"
                                    + " their values differ");
                }
                value = candidate;
            }
            at = next;
        }
        if (value == null) {
            throw new OutOfScopeException(
                    Refusal.BAD_REQUEST,
                    "cannot open a scoped session: the taken entry does not have the field that defines the scope");
        }
        return value;
    }
}
