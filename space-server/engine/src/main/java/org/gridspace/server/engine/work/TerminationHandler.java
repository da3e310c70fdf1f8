package org.gridspace.server.engine.work;

import it.unimi.dsi.fastutil.longs.LongCollection;
import it.unimi.dsi.fastutil.longs.LongIterator;
import it.unimi.dsi.fastutil.longs.LongList;
import it.unimi.dsi.fastutil.longs.LongRBTreeSet;
import java.util.List;
import org.gridspace.insight.Story;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.BlockedLockRequest;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.BlockedRequestTable;
import org.gridspace.server.engine.session.MatchSet;
import org.gridspace.server.engine.session.Registration;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.SessionTable;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.server.engine.session.UnconfirmedTakes;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.wire.ClaimRequest;
import org.jspecify.annotations.Nullable;

/**
 * Ends transactions, sessions and entries when they are committed, aborted or closed, or when they expire. Releases
 * everything that they held.
 */
public final class TerminationHandler {
    /** Limits the returns that one abort counts, so that a large batch does not displace all other entries. */
    private static final int MAX_COUNTED_RETURNS = 16;

    private static final String SESSION_ENDED = "the program that had taken it ended or lost its connection";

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
    private final ApplyContext context;
    private final HistoryRecorder history;

    TerminationHandler(
            EntryStore store,
            BlockedRequestTable waits,
            TransactionTable transactions,
            SessionTable sessions,
            EntryMatcher matcher,
            EventRegistrationManager registrations,
            MatchSetManager matchSets,
            ScopeManager scopes,
            LockTable locks,
            SharedHeapTable heaps,
            UnconfirmedTakeManager takes,
            ApplyContext context,
            HistoryRecorder history) {
        this.store = store;
        this.waits = waits;
        this.transactions = transactions;
        this.sessions = sessions;
        this.matcher = matcher;
        this.registrations = registrations;
        this.matchSets = matchSets;
        this.scopes = scopes;
        this.locks = locks;
        this.heaps = heaps;
        this.takes = takes;
        this.context = context;
        this.history = history;
    }

    /**
     * Ends everything whose deadline has passed. Entries expire first, so that no expired entry is returned or matched
     * afterwards. Registrations and match sets expire next, so that expired ones receive no events from the remaining
     * steps.
     */
    public void expire() {
        expireLeases();
        heaps.expire();
        long now = context.nowMillis();
        long id;
        while ((id = transactions.deadlines().pollDue(now)) >= 0) {
            Transaction due = transactions.get(id);
            if (due != null) {
                onDeadline(due);
            }
        }
        while ((id = sessions.deadlines().pollDue(now)) >= 0) {
            SessionState due = sessions.get(id);
            if (due != null) {
                expireSession(due);
            }
        }
        releaseDue(); // after the sessions, because a claim by an expired one would cost the entry an attempt
        while ((id = waits.deadlines().pollDue(now)) >= 0) {
            BlockedRequest due = waits.get(id);
            if (due != null) {
                matcher.endWithoutEntry(due, new CommandOutcome.NothingFound());
            }
        }
        while ((id = locks.deadlines().pollDue(now)) >= 0) {
            BlockedLockRequest due = locks.waitOf(id);
            if (due != null) {
                locks.onTimeout(due);
            }
        }
    }

    private void releaseDue() {
        long id = store.attempts().pollDue(context.nowMillis());
        if (id < 0) {
            return;
        }
        var written = new LongRBTreeSet();
        var returned = new LongRBTreeSet();
        do {
            AttemptTable.Row row = store.attempts().get(id);
            makeReady(id, new AttemptTable.Row(row.failedAttempts(), row.reason(), AttemptTable.Row.READY));
            (row.reason().isEmpty() ? written : returned).add(id);
        } while ((id = store.attempts().pollDue(context.nowMillis())) >= 0);
        announce(returned, AvailabilityCause.RETURNED);
        announce(written, AvailabilityCause.WRITTEN);
        written.addAll(returned);
        matcher.offer(written); // together, so that an ordered request gets the lowest of all
    }

    private void makeReady(long id, AttemptTable.Row row) {
        if (store.visible().count(store.typeOf(id)) == 0) {
            store.typeOf(id).statistics().refilled(context.nowMillis());
        }
        store.setAttempts(id, row);
    }

    /** Makes dead entries available again, with all their attempts. */
    void revive(LongList ids) {
        ids.forEach(id -> makeReady(id, AttemptTable.Row.NONE));
        ids.forEach(id -> history.record(Story.Kind.REVIVED, id, null));
        available(ids, AvailabilityCause.RETURNED);
    }

    /** Makes delayed entries available now. They keep their attempts. */
    void advance(LongList ids) {
        ids.forEach(id -> store.makeDue(id, context.nowMillis()));
        releaseDue();
    }

    /** Makes a delayed entry dead. It keeps its attempts and its reason. */
    void giveUp(long id) {
        AttemptTable.Row row = store.attempts().get(id);
        matcher.beforeRemoval(id);
        history.record(Story.Kind.DEAD, id, null);
        store.setAttempts(id, new AttemptTable.Row(row.failedAttempts(), row.reason(), AttemptTable.Row.DEAD));
        store.attempts().markDeath(id, context.nowMillis());
    }

    /** Undoes the take of some entries, and returns the IDs of those that have come back. */
    long[] giveBack(
            ClaimRequest.GiveBack request, LongRBTreeSet ids, SessionState session, @Nullable Transaction transaction) {
        LongRBTreeSet back = transaction == null
                ? takes.restore(session, session.forgetTaken(request.take(), ids))
                : untake(transaction, ids);
        if (request.reason().isEmpty()) {
            back.forEach(id -> history.record(Story.Kind.ABORTED, id, transaction));
            available(back, AvailabilityCause.RETURNED);
            return back.toLongArray();
        }
        for (long id : back) {
            int attempts =
                    Math.min(Integer.MAX_VALUE - 1, store.attempts().get(id).failedAttempts() + 1);
            var row = new AttemptTable.Row(attempts, request.reason(), AttemptTable.Row.DEAD);
            matcher.beforeRemoval(id);
            history.released(id, transaction, ClaimRequest.Release.Kind.REJECTED, request.reason(), row);
            store.setAttempts(id, row);
            store.attempts().markDeath(id, context.nowMillis());
        }
        return back.toLongArray();
    }

    private LongRBTreeSet untake(Transaction transaction, LongRBTreeSet ids) {
        var back = new LongRBTreeSet();
        for (long id : ids) {
            if (store.table().contains(id) && transaction.removeTaken(id)) {
                store.lock(id).takenBy(null);
                store.removeLockIfFree(id);
                store.removeFromSet(id);
                back.add(id);
            }
        }
        return back;
    }

    /** Only the expiry of a session counts against its claims. In every other case, its client has ended it on purpose. */
    private void expireSession(SessionState session) {
        for (Transaction transaction : session.transactions().values()) {
            Transaction.Claim claim = transaction.claim();
            if (claim != null && countAsStarted(transaction)) {
                store.attempts().bar(claim.entryId());
            } else {
                failClaim(transaction, AttemptedEntry.SESSION_EXPIRED);
            }
        }
        endSession(session, true);
    }

    /**
     * Turns a claim made ahead into an ordinary one, and adds it to the history and the statistics. That is left until the
     * claim ends, so that an aborted one leaves no trace. Returns false if the transaction holds no entry ahead.
     */
    private boolean countAsStarted(Transaction transaction) {
        Transaction.Claim claim = transaction.claim();
        if (claim == null || !claim.isAhead() || !store.table().contains(claim.entryId())) {
            return false;
        }
        history.claimedAhead(transaction, claim);
        store.typeOf(claim.entryId()).statistics().take(context.nowMillis());
        transaction.claim(new Transaction.Claim(claim.entryId(), claim.retry(), Transaction.Claim.NOT_AHEAD));
        return true;
    }

    /**
     * Counts a failed attempt if the transaction is a claim. The caller must then abort the transaction. The entry may be
     * blameless this time, so it also keeps the reason for its previous failure.
     */
    void failClaim(Transaction transaction, String cause) {
        Transaction.Claim claim = transaction.claim();
        if (claim != null) {
            String before = store.attempts().get(claim.entryId()).failure();
            String reason =
                    before.startsWith(cause) ? before : before.isEmpty() ? cause : cause + "; before that: " + before;
            releaseClaim(
                    transaction,
                    ClaimRequest.Release.Kind.FAILED,
                    0,
                    reason.substring(0, Math.min(reason.length(), RequestLimits.REASON_CHARS)));
        }
    }

    /** Decides what becomes of a claimed entry that still exists. The caller must then abort the transaction. */
    void releaseClaim(Transaction transaction, ClaimRequest.Release.Kind kind, long delayMillis, String reason) {
        Transaction.Claim claim = transaction.claim();
        if (claim == null || !store.table().contains(claim.entryId())) {
            return;
        }
        countAsStarted(transaction);
        long id = claim.entryId();
        AttemptTable.Row row = claim.after(store.attempts().get(id), kind, delayMillis, reason, context.nowMillis());
        if (!row.isReady()) {
            matcher.beforeRemoval(id);
        }
        history.released(id, transaction, kind, reason, row);
        store.setAttempts(id, row);
        if (row.isDead()) {
            store.attempts().markDeath(id, context.nowMillis());
        } else if (row.isDelayed() && kind.usesAttempt() && context.level() >= FeatureLevel.WAITING_ENTRIES) {
            store.attempts().markRetrying(id);
        }
    }

    private void onDeadline(Transaction transaction) {
        Transaction.CommitProtocol commitProtocol = transaction.commitProtocol();
        if (commitProtocol == null) {
            failClaim(transaction, "its claim has expired");
            abort(transaction);
            return;
        }
        commitProtocol.onDeadline(transaction);
        if (transactions.get(transaction.id()) == transaction) {
            transactions.deadlines().schedule(transaction.id(), transaction.expiresAtMillis());
        }
    }

    /** Removes the expired entries, and then the expired registrations and match sets. */
    void expireLeases() {
        long now = context.nowMillis();
        long id;
        while ((id = store.deadlines().pollDue(now)) >= 0) {
            removeEntry(id, Story.Kind.EXPIRED);
        }
        while ((id = registrations.grants().deadlines().pollDue(now)) >= 0) {
            Registration due = registrations.grants().get(id);
            if (due != null) {
                registrations.end(due);
            }
        }
        while ((id = matchSets.grants().deadlines().pollDue(now)) >= 0) {
            MatchSet due = matchSets.grants().get(id);
            if (due != null) {
                matchSets.end(due);
            }
        }
    }

    /** Returns the next time at which {@link #expire} has work to do. */
    public long nextDeadlineMillis() {
        long entries = Math.min(store.deadlines().next(), store.attempts().nextDueMillis());
        long grants = Math.min(
                registrations.grants().deadlines().next(),
                matchSets.grants().deadlines().next());
        long requests = Math.min(
                sessions.deadlines().next(),
                Math.min(
                        transactions.deadlines().next(),
                        Math.min(waits.deadlines().next(), locks.deadlines().next())));
        entries = Math.min(entries, store.throttles().nextDeadlineMillis());
        return Math.min(Math.min(entries, heaps.deadlines().next()), Math.min(grants, requests));
    }

    /**
     * Makes newly inserted entries visible, either to all sessions or, if {@code transaction} is not null, only within
     * that transaction.
     */
    public void written(LongList ids, @Nullable Transaction transaction) {
        for (int i = 0; i < ids.size(); i++) {
            history.record(Story.Kind.WRITTEN, ids.getLong(i), transaction);
        }
        if (transaction == null) {
            available(ids, AvailabilityCause.WRITTEN);
            return;
        }
        for (LongIterator each = ids.iterator(); each.hasNext(); ) {
            long id = each.nextLong();
            store.lock(id).writtenBy(transaction);
            store.held().add(id);
            transaction.addWritten(id);
            registrations.writtenWithin(transaction, id);
        }
        matcher.offerWithin(transaction, ids);
    }

    /** Removes an entry whose lease has expired or was canceled, even if a transaction has locked it. */
    void removeEntry(long id) {
        removeEntry(id, Story.Kind.REMOVED);
    }

    private void removeEntry(long id, Story.Kind how) {
        matcher.beforeRemoval(id);
        EntryLock lock = store.lockIfAny(id);
        if (lock == null || !(lock.taker() instanceof UnconfirmedTakes)) { // otherwise its take is its last event
            history.record(how, id, null);
        }
        if (lock != null) {
            lock.ifWritten(writer -> writer.removeWritten(id));
            UnconfirmedTakeManager.removed(id, lock);
        }
        store.remove(id);
    }

    /** Aborts a transaction and undoes all of its operations. */
    void abort(Transaction transaction) {
        endScopes(transaction, true);
        close(transaction);
        if (transaction.claim() == null && !transaction.taken().isEmpty()) {
            countReturns(transaction.taken(), describe(causeOfAbort(transaction)), transaction.session());
        }
        for (long id : transaction.written()) {
            history.record(Story.Kind.DISCARDED, id, transaction);
            matcher.beforeRemoval(id);
            store.remove(id);
        }
        LongRBTreeSet freed = releaseReads(transaction);
        for (long id : transaction.taken()) {
            if (store.table().contains(id)) {
                if (transaction.claim() != null && store.held().contains(id)) { // a release has moved its entry
                    store.turns().giveBack(id);
                }
                store.lock(id).takenBy(null);
                store.removeLockIfFree(id);
                if (store.attempts().get(id).isReady()) { // otherwise its claim has just made it delayed or dead
                    if (!transaction.hasClaimedAhead(id)) {
                        history.record(causeOfAbort(transaction), id, transaction);
                    }
                    store.removeFromSet(id);
                    freed.add(id);
                }
            }
        }
        available(freed, AvailabilityCause.RETURNED);
    }

    private Story.Kind causeOfAbort(Transaction transaction) {
        SessionState owner = transaction.session();
        if (owner != null && sessions.get(owner.number()) == null) {
            return Story.Kind.ABANDONED;
        }
        boolean hasExpired = transaction.external() == null && transaction.expiresAtMillis() <= context.nowMillis();
        return hasExpired ? Story.Kind.TIMED_OUT : Story.Kind.ABORTED;
    }

    private static String describe(Story.Kind cause) {
        if (cause == Story.Kind.ABANDONED) {
            return SESSION_ENDED;
        }
        return cause == Story.Kind.TIMED_OUT ? "its transaction expired" : "its transaction was aborted";
    }

    private void countReturns(LongCollection ids, String cause, @Nullable SessionState session) {
        LongIterator each = ids.iterator();
        for (int i = 0; i < MAX_COUNTED_RETURNS && each.hasNext(); i++) {
            long id = each.nextLong();
            if (store.table().contains(id) && store.typeOf(id).hasHistory()) {
                store.typeOf(id)
                        .statistics()
                        .flow()
                        .returned(id, store.returns().of(id).count() == 0, context.nowMillis());
                store.returns().returned(id, cause, session == null ? 0 : session.number(), context.nowMillis());
            }
        }
    }

    /** Commits a transaction together with the entries in {@code lastWrites}, and returns the IDs of those entries. */
    public long[] commit(Transaction transaction, List<NewEntry> lastWrites) {
        return commit(transaction, lastWrites, AttemptTable.Row.READY);
    }

    /** Commits a transaction with last writes that have the given due time. */
    long[] commit(Transaction transaction, List<NewEntry> lastWrites, long dueMillis) {
        LongRBTreeSet freed = beginCommit(transaction);
        long[] ids = new long[lastWrites.size()];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = store.insert(lastWrites.get(i), context.nowMillis());
            history.record(Story.Kind.PUBLISHED, ids[i], transaction);
            if (dueMillis == AttemptTable.Row.READY) {
                freed.add(ids[i]);
            } else {
                store.setAttempts(ids[i], new AttemptTable.Row(0, "", dueMillis));
            }
        }
        available(freed, AvailabilityCause.WRITTEN);
        return ids;
    }

    /** Commits a transaction, and returns the entries that the caller must then make {@link #available}. */
    LongRBTreeSet beginCommit(Transaction transaction) {
        countAsStarted(transaction);
        endScopes(transaction, false);
        close(transaction);
        for (long id : transaction.taken()) {
            if (store.table().contains(id)) {
                history.record(Story.Kind.COMMITTED, id, transaction);
                if (transaction.claim() != null) {
                    store.typeOf(id)
                            .statistics()
                            .committed(store.attempts().get(id).failedAttempts() > 0, context.nowMillis());
                }
                matcher.beforeRemoval(id);
                store.remove(id);
            }
        }
        LongRBTreeSet freed = releaseReads(transaction);
        for (long id : transaction.written()) {
            history.record(Story.Kind.PUBLISHED, id, transaction);
            store.lock(id).writtenBy(null);
            store.removeLockIfFree(id);
            store.removeFromSet(id);
            freed.add(id);
        }
        return freed;
    }

    /**
     * Ends a session together with its blocked requests, transactions and locks.
     *
     * @param restoring whether the entries that the session took but never acknowledged are returned to the space
     */
    public void endSession(SessionState session, boolean restoring) {
        sessions.remove(session);
        session.detach();
        scopes.ended(session);
        registrations.endOf(session, sessions, !restoring);
        matchSets.endAllOwnedBy(session);
        for (BlockedRequest wait : List.copyOf(session.waits().values())) {
            matcher.end(wait, new CommandOutcome.Refused(Refusal.SESSION_ENDED, "the session ended"));
        }
        for (Transaction transaction : List.copyOf(session.transactions().values())) {
            abort(transaction);
        }
        locks.onSessionEnded(session);
        heaps.onSessionEnded(session, !restoring);
        if (restoring) {
            LongRBTreeSet restored = takes.restore(session, session.unacknowledgedTakes());
            restored.forEach(id -> history.record(Story.Kind.ABANDONED, id, null, session));
            countReturns(restored, SESSION_ENDED, session);
            available(restored, AvailabilityCause.RETURNED);
        } else {
            takes.confirmAll(session);
        }
        session.forgetReceipts();
        history.ended(session);
    }

    /**
     * Ends the scoped sessions that depend on a transaction, before the transaction itself ends. Their unacknowledged
     * takes become final if the transaction commits, and are undone if it aborts.
     */
    private void endScopes(Transaction transaction, boolean restoring) {
        for (SessionState scoped : List.copyOf(transaction.scopes())) {
            endSession(scoped, restoring);
        }
    }

    /**
     * Ends the registrations and match sets of a transaction that accepts no further requests, and fails its blocked
     * requests.
     */
    void endUse(Transaction transaction) {
        registrations.endOf(transaction);
        matchSets.endAllOwnedBy(transaction);
        for (BlockedRequest wait : List.copyOf(transaction.waits().values())) {
            matcher.end(wait, new CommandOutcome.Refused(Refusal.UNKNOWN_TRANSACTION, "the transaction ended"));
        }
    }

    private void close(Transaction transaction) {
        if (!transaction.isDecided()) { // the coordinator removes a decided transaction
            transactions.remove(transaction);
        }
        endUse(transaction);
        locks.removeGuards(transaction);
    }

    private LongRBTreeSet releaseReads(Transaction transaction) {
        var freed = new LongRBTreeSet();
        for (long id : transaction.read()) {
            EntryLock lock = store.lockIfAny(id);
            if (lock != null) {
                lock.releaseReader(transaction);
                store.removeLockIfFree(id);
                if (store.visible().contains(id)) {
                    freed.add(id);
                }
            }
        }
        return freed;
    }

    /**
     * Notifies registrations and blocked requests of entries that have become available. For entries that were already
     * visible the cause is a released read lock; for the others it is {@code cause}.
     */
    void available(LongCollection ids, AvailabilityCause cause) {
        announce(ids, cause);
        matcher.offer(ids);
    }

    private void announce(LongCollection ids, AvailabilityCause cause) {
        if (registrations.grants().size() > 0) {
            for (LongIterator each = ids.iterator(); each.hasNext(); ) {
                long id = each.nextLong();
                registrations.available(id, store.visible().contains(id) ? AvailabilityCause.RELEASED : cause);
            }
        }
    }
}
