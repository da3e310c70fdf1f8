package org.gridspace.server.engine.work;

import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.gridspace.insight.Story;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.EntryTable;
import org.gridspace.server.engine.entries.GroupTable;
import org.gridspace.server.engine.entries.MultiTemplateCursor;
import org.gridspace.server.engine.entries.ThrottleTable;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.EntryBatch;
import org.gridspace.server.engine.session.MatchParameters;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.wire.ClaimRequest;
import org.jspecify.annotations.Nullable;

/** Hands entries to a request: locks, takes or claims them, records that, and stores the reply for a retry. */
final class EntryDelivery {
    /** The size up to which entries that are claimed ahead fill a reply. It is part of feature level 7. */
    private static final long AHEAD_BYTES = 4L << 20;

    private final EntryStore store;
    private final TransactionTable transactions;
    private final ApplyContext context;
    private final EngineLimits limits;
    private final HistoryRecorder history;
    private final LongConsumer beforeRemoval;

    /** @param beforeRemoval receives the ID of each entry that is about to be taken */
    EntryDelivery(
            EntryStore store,
            TransactionTable transactions,
            ApplyContext context,
            EngineLimits limits,
            HistoryRecorder history,
            LongConsumer beforeRemoval) {
        this.store = store;
        this.transactions = transactions;
        this.context = context;
        this.limits = limits;
        this.history = history;
        this.beforeRemoval = beforeRemoval;
    }

    /** Reads or takes one entry, and returns the reply. */
    CommandOutcome.Found deliver(
            MatchParameters parameters, SessionState session, @Nullable Transaction transaction, long id) {
        EntryTable table = store.table();
        Transaction holder = parameters.holdMillis() > 0
                ? transactions.begin(session, parameters.holdMillis(), context.nowMillis())
                : transaction;
        long held = parameters.holdMillis() > 0 && holder != null ? holder.id() : 0;
        var found = new CommandOutcome.Found(store.found(id), held);
        long sequence = parameters.origin().sequence();
        if (!parameters.takes()) {
            store.typeOf(id).statistics().read();
            readUnder(session, holder, id);
            if (holder != null) {
                session.storeReceipt(sequence, found); // a retry must not lock a second entry
            }
            return found;
        }
        if (holder == null) {
            session.storeTakeReceipt(sequence, found, table.expiresAtMillis(id));
        } else {
            session.storeReceipt(sequence, found);
        }
        takeOut(session, holder, id);
        return found;
    }

    /** Returns the reply for entries that have been taken or claimed. */
    CommandOutcome deliver(
            MatchParameters parameters, SessionState session, @Nullable Transaction transaction, EntryBatch batch) {
        if (parameters.claims() != null) {
            var claimed = new CommandOutcome.Attempted(
                    batch.entries().stream().map(this::claimed).toList());
            session.storeReceipt(parameters.origin().sequence(), claimed);
            return claimed;
        }
        var found = new CommandOutcome.FoundBatch(batch.entries());
        if (transaction == null) {
            session.storeTakeReceipt(parameters.origin().sequence(), found, batch.expiries());
        } else {
            session.storeReceipt(parameters.origin().sequence(), found);
        }
        return found;
    }

    private AttemptedEntry claimed(FoundEntry entry) {
        AttemptTable.Row row = store.attempts().get(entry.entryId());
        return new AttemptedEntry(
                entry,
                Objects.requireNonNull(store.lock(entry.entryId()).taker()).id(),
                row.failedAttempts(),
                context.level() < FeatureLevel.REASONS_IN_CLAIMS ? "" : AttemptedEntry.startOf(row.reason()));
    }

    /** Takes or claims as many available entries as the request and the limits allow. */
    EntryBatch take(
            MatchParameters parameters,
            List<CompiledTemplate> patterns,
            SessionState session,
            @Nullable Transaction transaction) {
        MatchParameters.Claims claims = parameters.claims();
        var batch = new EntryBatch(parameters.maxEntries(), limits);
        GroupTable.Offers offers = claims != null && parameters.isGrouped()
                ? store.groups().offers(patterns.get(0), claims.groupField(), claims.groupLimit())
                : null;
        LongSupplier available = offers != null
                ? offers::next
                : new MultiTemplateCursor(store, patterns, false, 0, true, transaction)::next;
        long id;
        ThrottleTable throttles = store.throttles();
        boolean mayBeClosed = claims != null && !throttles.isEmpty();
        while (!batch.isFull()
                && !(mayBeClosed && throttles.isClosed(patterns.get(0).type()))
                && (id = available.getAsLong()) >= 0) {
            if (mayBeClosed && throttles.isClosed(store.typeOf(id))) {
                continue; // only a subclass is closed
            }
            if (!batch.hasRoomFor(store.table().length(id)) || claims != null && !mayClaim(claims, batch, id)) {
                break;
            }
            take(batch, session, claims == null ? transaction : beginClaim(claims, batch, session, id), id);
            if (offers != null) {
                offers.onClaimed(id);
            }
        }
        return batch;
    }

    private boolean mayClaim(MatchParameters.Claims claims, EntryBatch batch, long id) {
        return (batch.isEmpty() || !transactions.isFull())
                && (batch.size() < claims.count() || mayClaimAhead(batch, id));
    }

    /**
     * An entry that has failed or is barred may crash its program, so it is not claimed ahead. The batch ends at such an
     * entry, because skipping them would be a scan. Nothing is claimed ahead under a limit either, or the handlers would
     * start in bursts.
     */
    private boolean mayClaimAhead(EntryBatch batch, long id) {
        boolean hasRoom = context.level() < ClaimRequest.FREE_AHEAD_SINCE
                || !transactions.isHalfFull() && batch.bytesWith(store.table().length(id)) <= AHEAD_BYTES;
        return hasRoom
                && store.attempts().mayBeClaimedAhead(id)
                && !store.throttles().isLimited(store.typeOf(id));
    }

    private Transaction beginClaim(MatchParameters.Claims claims, EntryBatch batch, SessionState session, long id) {
        boolean isAhead = batch.size() >= claims.count() && context.level() >= ClaimRequest.FREE_AHEAD_SINCE;
        Transaction transaction = transactions.begin(session, Long.MAX_VALUE, context.nowMillis());
        transaction.claim(
                new Transaction.Claim(id, claims.retry(), isAhead ? context.nowMillis() : Transaction.Claim.NOT_AHEAD));
        store.throttles().spend(store.typeOf(id), context.nowMillis());
        return transaction;
    }

    /** Takes one entry, and adds it to a batch. */
    void take(EntryBatch batch, SessionState session, @Nullable Transaction transaction, long id) {
        batch.add(store.found(id), store.table().expiresAtMillis(id));
        takeOut(session, transaction, id);
    }

    /**
     * Read-locks an entry so that other transactions cannot take it. Does nothing if {@code transaction} is null or
     * wrote the entry itself.
     */
    void readUnder(SessionState session, @Nullable Transaction transaction, long id) {
        if (transaction != null && !transaction.written().contains(id)) {
            if (transaction.addRead(id)) {
                store.lock(id).readBy(transaction);
                history.record(Story.Kind.READ, id, transaction, session);
            }
        }
    }

    private void takeOut(SessionState session, @Nullable Transaction transaction, long id) {
        if (transaction == null || !transaction.hasClaimedAhead(id)) { // see TerminationHandler.countAsStarted
            history.record(kindOfTake(transaction, id), id, transaction, session);
            store.typeOf(id).statistics().take(context.nowMillis());
        }
        if (transaction == null) {
            beforeRemoval.accept(id);
            store.remove(id);
        } else {
            takeUnder(transaction, id);
        }
    }

    private static Story.Kind kindOfTake(@Nullable Transaction transaction, long id) {
        if (transaction == null || transaction.written().contains(id)) {
            return Story.Kind.TAKEN;
        }
        Transaction.Claim claim = transaction.claim();
        return claim != null && claim.entryId() == id ? Story.Kind.CLAIMED : Story.Kind.HELD;
    }

    private void takeUnder(Transaction transaction, long id) {
        beforeRemoval.accept(id);
        if (transaction.removeWritten(id)) {
            store.remove(id); // the entry was never visible outside this transaction
            return;
        }
        store.removeFromSet(id);
        store.lock(id).takenBy(transaction);
        store.held().add(id);
        transaction.addTaken(id);
    }
}
