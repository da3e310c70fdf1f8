package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.refused;

import it.unimi.dsi.fastutil.longs.LongLists;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.TypeTree;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.BlockedLockRequest;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.HeapState;
import org.gridspace.server.engine.session.HeapWaitParameters;
import org.gridspace.server.engine.session.LockNamespace;
import org.gridspace.server.engine.session.LockOwnership;
import org.gridspace.server.engine.session.LockTokenEntries;
import org.gridspace.server.engine.session.NamedLock;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.wire.Operation;
import org.gridspace.wire.OperationHandlers;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Handles requests that use locks and their condition variables. When an owner releases or loses a lock, this class
 * undoes the unfinished operations that the owner's fencing token guarded, and grants the lock to the next waiting
 * request. See {@code docs/internals/locks.md}. Confined to the engine thread.
 */
public final class LockRequestHandler implements OperationHandlers.Locks<SessionState, CommandOutcome> {
    /** Maximum number of locks of unscoped sessions that can be owned or waited for at the same time. */
    static final int MAX_LOCKS = 100_000;

    private final LockTable locks;
    private final TypeTree types;
    private final EntryStore store;
    private final TransactionTable transactions;
    private final EntryMatcher matcher;
    private final TerminationHandler terminations;
    private final TransactionRequestHandler transactionHandler;
    private final ApplyContext context;
    private final int maxWaits;

    public LockRequestHandler(SpaceState state) {
        locks = state.locks();
        types = state.types();
        store = state.store();
        transactions = state.transactions();
        matcher = state.matcher();
        terminations = state.terminations();
        transactionHandler = state.transactionHandler();
        context = state.context();
        maxWaits = state.limits().waits();
    }

    @Override
    public CommandOutcome acquireLock(Request.AcquireLock request, SessionState session) {
        if (request.timeoutMillis() < 0 || !isName(request.lock())) {
            return refused(
                    Refusal.BAD_REQUEST,
                    "the lock name must have 1 to " + RequestLimits.LOCK_NAME
                            + " characters, and the timeout must not be negative");
        }
        if (session.scope() == null && types.define(LockTokenEntries.TYPE) == null) {
            return CommandOutcome.Refused.TOO_MANY_TYPES;
        }
        LockNamespace names = locks.of(session);
        NamedLock known = names.get(request.lock());
        if (known == null && names.isFull()) {
            return refused(
                    Refusal.LIMIT, "the limit on the number of locks in use has been reached; release some first");
        }
        if (known == null || known.isFree()) { // any requests in the queue of a free lock are inactive
            return grant(names.getOrCreate(request.lock()), session, false);
        }
        if (request.timeoutMillis() == 0) {
            return new CommandOutcome.NothingFound();
        }
        if (locks.waitCount() >= maxWaits) {
            return CommandOutcome.Refused.TOO_MANY_WAITING;
        }
        locks.add(known, request, session, null);
        return new CommandOutcome.Blocked();
    }

    @Override
    public CommandOutcome releaseLock(Request.ReleaseLock request, SessionState session) {
        LockOwnership hold = hold(request.lock(), request.token(), session);
        if (hold == null) {
            return lost(request.lock(), request.token());
        }
        locks.end(hold);
        return new CommandOutcome.Done();
    }

    @Override
    public CommandOutcome awaitSignal(Request.AwaitSignal request, SessionState session) {
        if (request.timeoutMillis() <= 0 || !isName(request.condition())) {
            return refused(
                    Refusal.BAD_REQUEST,
                    "the condition name must have 1 to " + RequestLimits.LOCK_NAME
                            + " characters, and the timeout must be positive");
        }
        LockOwnership hold = hold(request.lock(), request.token(), session);
        if (hold == null) {
            return lost(request.lock(), request.token());
        }
        if (locks.waitCount() >= maxWaits) {
            return CommandOutcome.Refused.TOO_MANY_WAITING;
        }
        locks.add(hold.lock(), request, session, request.condition());
        locks.end(hold);
        return new CommandOutcome.Blocked();
    }

    @Override
    public CommandOutcome signal(Request.Signal request, SessionState session) {
        LockOwnership hold = hold(request.lock(), request.token(), session);
        if (hold == null) {
            return lost(request.lock(), request.token());
        }
        do {
            locks.signal(hold.lock(), request.condition());
        } while (request.all() && hold.lock().conditions().containsKey(request.condition()));
        return new CommandOutcome.Done();
    }

    /** Returns the reason why a guarded request cannot be applied now, or null if it can. */
    public CommandOutcome.@Nullable Refused refusalOf(Request.Guarded guarded) {
        if (guarded.guards().isEmpty()
                || guarded.guards().size() > RequestLimits.GUARDS
                || !(guarded.request() instanceof Operation.Guardable)) {
            return refused(
                    Refusal.BAD_REQUEST,
                    "this kind of request cannot be guarded by locks, or the number of locks is not between 1 and "
                            + RequestLimits.GUARDS);
        }
        for (Request.Guard guard : guarded.guards()) {
            if (hold(guard) == null) {
                return lost(guard.lock(), guard.token());
            }
        }
        return null;
    }

    /**
     * Makes the transaction or blocked request that a guarded request has left unfinished depend on the request's
     * guards.
     */
    public void bind(Request.Guarded guarded, CommandOutcome outcome, SessionState session) {
        Transaction transaction = transactions.get(transactionOf(guarded.request(), outcome));
        BlockedRequest wait =
                outcome instanceof CommandOutcome.Blocked ? session.waits().get(guarded.sequence()) : null;
        List<LockOwnership> holds = new ArrayList<>(guarded.guards().size());
        for (Request.Guard guard : guarded.guards()) {
            LockOwnership hold = hold(guard);
            if (hold != null && !holds.contains(hold)) {
                holds.add(hold);
            }
        }
        if (transaction != null && !transaction.isDecided() && !(outcome instanceof CommandOutcome.Refused)) {
            holds.forEach(transaction::guardBy);
        }
        if (wait != null) {
            wait.guardBy(holds);
        }
    }

    /**
     * Ends the operations that depend on lock ownerships that have ended, and grants free locks to the next waiting
     * requests.
     */
    public void processPendingChanges() {
        boolean more = true;
        while (more) {
            for (LockOwnership hold = locks.pollEnded(); hold != null; hold = locks.pollEnded()) {
                finish(hold);
            }
            NamedLock lock = locks.pollChanged();
            more = lock != null;
            if (lock != null) {
                grantNext(lock);
            }
        }
    }

    private void finish(LockOwnership hold) {
        if (hold.lock().names().heap() != null) {
            return; // only heap steps depend on a monitor, and each step lists its monitors
        }
        if (hold.entryId() != 0) {
            terminations.removeEntry(hold.entryId());
        }
        CommandOutcome lost = lost(hold.lock().name(), hold.token());
        for (BlockedRequest wait : List.copyOf(hold.waits().values())) {
            matcher.end(wait, lost);
        }
        for (Transaction transaction : List.copyOf(hold.transactions().values())) {
            transactionHandler.fence(transaction);
        }
        if (!hold.transactions().isEmpty()) {
            hold.lock().lingering().add(hold);
        }
    }

    private void grantNext(NamedLock lock) {
        HeapState heap = lock.names().heap();
        if (heap != null && lock.watcher() != 0) {
            notifyWatchers(heap, lock);
            return;
        }
        BlockedLockRequest next = lock.isFree() ? lock.waitQueue().firstActive() : null;
        if (next == null) {
            lock.names().removeIfUnused(lock);
            return;
        }
        locks.remove(next);
        locks.answer(next, grant(lock, next.session(), next.isSignalled()));
    }

    /** Answers those requests in an update queue for which an update is available. */
    private void notifyWatchers(HeapState heap, NamedLock watchers) {
        var due = new ArrayList<BlockedLockRequest>();
        for (BlockedLockRequest wait : watchers.waitQueue().active()) {
            HeapWaitParameters demand = wait.demand();
            if (demand != null && HeapUpdateBuilder.hasUpdate(heap, wait.session(), demand)) {
                due.add(wait);
            }
        }
        for (BlockedLockRequest wait : due) {
            locks.remove(wait);
            locks.answer(wait, new CommandOutcome.LockGranted(0, false));
        }
        heap.removeIfUnused(watchers);
    }

    CommandOutcome.LockGranted grant(NamedLock lock, SessionState session, boolean signalled) {
        long token = lock.names().nextToken(context.nowMillis());
        locks.begin(new LockOwnership(
                lock, token, session, needsTokenEntry(lock, session) ? writeTokenEntry(lock, token) : 0));
        return new CommandOutcome.LockGranted(token, signalled);
    }

    private static boolean needsTokenEntry(NamedLock lock, SessionState session) {
        return session.scope() == null && lock.names().heap() == null;
    }

    /**
     * Writes the token entry that shows all clients that a lock is owned, and returns its ID. Locks in a scope have no
     * token entry.
     */
    private long writeTokenEntry(NamedLock lock, long token) {
        TypeNode type = types.define(LockTokenEntries.TYPE);
        if (type == null) {
            throw new IllegalStateException(
                    "internal error: a lock is being granted, but the entry type for lock tokens is not defined");
        }
        byte[] fields = LockTokenEntries.fields(lock.name(), token);
        long id = store.insert(new NewEntry(type.id(), fields, SpaceTime.NEVER), context.nowMillis());
        store.lock(id).makeToken();
        terminations.written(LongLists.singleton(id), null);
        return id;
    }

    private @Nullable LockOwnership hold(String lock, long token, SessionState session) {
        LockOwnership hold = session.holds().get(token);
        return hold != null && hold.lock().name().equals(lock) ? hold : null;
    }

    private @Nullable LockOwnership hold(Request.Guard guard) {
        NamedLock lock = locks.common().get(guard.lock());
        LockOwnership holder = lock == null ? null : lock.holder();
        return holder != null && holder.token() == guard.token() ? holder : null;
    }

    private static CommandOutcome.Refused lost(String lock, long token) {
        return refused(
                Refusal.LOCK_LOST,
                "the lock " + lock + " was released or lost: it is not held with fencing token " + token);
    }

    private static boolean isName(String name) {
        return !name.isEmpty() && name.length() <= RequestLimits.LOCK_NAME;
    }

    private static long transactionOf(Request request, CommandOutcome outcome) {
        if (outcome instanceof CommandOutcome.Found found && found.transaction() != 0) {
            return found.transaction();
        } else if (request instanceof Operation.Transactional under) {
            return under.transaction();
        }
        return request instanceof Request.Settle processPendingChanges && processPendingChanges.commit()
                ? processPendingChanges.transaction()
                : 0;
    }
}
