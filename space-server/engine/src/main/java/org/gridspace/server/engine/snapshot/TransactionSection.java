package org.gridspace.server.engine.snapshot;

import it.unimi.dsi.fastutil.longs.LongSortedSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.bytes.BlockWriter;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.session.ExternalTransaction;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.server.engine.session.TwoPhaseCommitState;
import org.gridspace.server.engine.work.SpaceState;
import org.jspecify.annotations.Nullable;

/**
 * Snapshot section for transactions and the entries that they have written, taken and read. Entry locks and the
 * visibility of entries are not stored, because they are derived from this information.
 */
final class TransactionSection implements SnapshotSection {
    private static final int FOREIGN = 1;
    private static final int VOTED_ON = 2;
    private static final int CLAIM = 4;
    private static final int CLAIM_AHEAD = 8;

    private final List<CapturedTransaction> transactions = new ArrayList<>();

    /** The state of a transaction at the time of the snapshot. The referenced objects are never modified. */
    private record CapturedTransaction(
            long id,
            long session,
            long leaseMillis,
            long expiresAtMillis,
            Transaction.State state,
            ExternalTransaction.@Nullable Frozen foreign,
            @Nullable TwoPhaseCommitState commitState,
            Transaction.@Nullable Claim claim,
            LongSortedSet written,
            LongSortedSet taken,
            LongSortedSet read) {}

    TransactionSection(SpaceState state) {
        for (Transaction transaction : state.transactions().all()) {
            SessionState session = transaction.session();
            ExternalTransaction external = transaction.external();
            TwoPhaseCommitState commitState = transaction.commitState();
            transaction.share();
            transactions.add(new CapturedTransaction(
                    transaction.id(),
                    session == null ? 0 : session.number(),
                    transaction.leaseMillis(),
                    transaction.expiresAtMillis(),
                    transaction.state(),
                    external == null ? null : external.freeze(),
                    commitState == null ? null : commitState.copy(),
                    transaction.claim(),
                    transaction.written(),
                    transaction.taken(),
                    transaction.read()));
        }
    }

    @Override
    public void write(BlockWriter out) throws IOException {
        out.begin(Kinds.TRANSACTIONS);
        var inOrder = new ArrayList<>(transactions);
        inOrder.sort(Comparator.comparingLong(CapturedTransaction::id));
        for (CapturedTransaction transaction : inOrder) {
            write(transaction, out.sink());
            out.endItem();
        }
    }

    private static void write(CapturedTransaction transaction, ByteSink sink) {
        ExternalTransaction.Frozen foreign = transaction.foreign();
        TwoPhaseCommitState commitState = transaction.commitState();
        Transaction.Claim claim = transaction.claim();
        int claimFlag = claim == null ? 0 : claim.isAhead() ? CLAIM_AHEAD : CLAIM;
        sink.number(transaction.id());
        sink.u8((foreign == null ? 0 : FOREIGN) | (commitState == null ? 0 : VOTED_ON) | claimFlag);
        sink.number(transaction.session());
        sink.number(transaction.leaseMillis());
        StoredValueCodec.time(transaction.expiresAtMillis(), sink);
        sink.constant(transaction.state());
        StoredValueCodec.ascending(transaction.written(), sink);
        StoredValueCodec.ascending(transaction.taken(), sink);
        StoredValueCodec.ascending(transaction.read(), sink);
        if (foreign != null) {
            write(foreign, sink);
        }
        if (commitState != null) {
            write(commitState, sink);
        }
        if (claim != null) {
            sink.number(claim.entryId());
            AttemptSection.writePolicy(claim.retry(), sink);
            if (claim.isAhead()) {
                sink.number(claim.aheadSinceMillis());
            }
        }
    }

    private static void write(ExternalTransaction.Frozen foreign, ByteSink sink) {
        sink.bytes(foreign.form().bytes(), PackedFields.MAX_BYTES);
        sink.number(foreign.form().transaction());
        name(foreign.name() == null ? null : foreign.name().manager(), sink);
        sink.number(foreign.crashCount());
        sink.number(foreign.polls());
        sink.flag(foreign.asking());
        StoredValueCodec.time(foreign.silentSinceMillis(), sink);
        StoredValueCodec.origins(foreign.joiners(), sink);
    }

    private static void write(TwoPhaseCommitState commitState, ByteSink sink) {
        StoredValueCodec.time(commitState.untilMillis(), sink);
        sink.number(commitState.members().size());
        for (TwoPhaseCommitState.Participant member : commitState.members()) {
            sink.bytes(member.participant, PackedFields.MAX_BYTES);
            sink.number(member.crashCount);
            name(member.name, sink);
            sink.constant(member.progress);
            StoredValueCodec.origins(member.joiners, sink);
        }
        sink.number(commitState.completionWaiters().size());
        for (TwoPhaseCommitState.CompletionWaiter settler : commitState.completionWaiters()) {
            StoredValueCodec.origin(settler.origin(), sink);
            StoredValueCodec.time(settler.untilMillis(), sink);
        }
    }

    private static void name(@Nullable String name, ByteSink sink) {
        sink.flag(name != null);
        if (name != null) {
            sink.string(name, StoredValueCodec.MAX_CHARS);
        }
    }

    private static @Nullable String name(ByteSource source) throws MalformedBytesException {
        return source.flag() ? source.string(StoredValueCodec.MAX_CHARS, "name") : null;
    }

    static void read(ByteSource source, RestoreContext to) throws MalformedBytesException {
        SpaceState state = to.state();
        long id = source.number();
        int flags = source.u8();
        long owner = source.number();
        SessionState session = owner == 0
                ? null
                : RestoreContext.requirePresent(state.sessions().get(owner), "a referenced session", source);
        RestoreContext.require(
                id >= TransactionTable.FIRST_SHARED
                        || id > 0 && id <= state.transactions().lastId(),
                "a transaction has an ID that was never issued",
                source);
        long lease = source.number();
        var transaction = new Transaction(id, session, StoredValueCodec.time(source));
        transaction.lease(lease);
        transaction.enter(source.constant(Transaction.State.values()));
        readEntries(transaction, state.store(), source);
        RestoreContext.require(
                session == null ? flags <= VOTED_ON : flags == 0 || flags == CLAIM || flags == CLAIM_AHEAD,
                "invalid transaction flags",
                source);
        if (flags == FOREIGN) {
            transaction.participate(
                    readForeign(source), state.transactionHandler().externalParticipant());
        } else if (flags == VOTED_ON) {
            transaction.coordinate(
                    readBallot(source), state.transactionHandler().coordinator());
        } else if (flags == CLAIM || flags == CLAIM_AHEAD) {
            long entry = source.number();
            RestoreContext.require(transaction.taken().contains(entry), "a claim has not taken its entry", source);
            transaction.claim(new Transaction.Claim(
                    entry,
                    AttemptSection.readPolicy(source),
                    flags == CLAIM ? Transaction.Claim.NOT_AHEAD : source.number()));
        }
        requireValidState(transaction, source);
        RestoreContext.require(state.transactions().restore(transaction), "duplicate transaction", source);
    }

    private static void requireValidState(Transaction transaction, ByteSource source) throws MalformedBytesException {
        ExternalTransaction external = transaction.external();
        boolean possible = switch (transaction.state()) {
            case JOINING -> external != null;
            case ACTIVE -> external == null || external.name() != null;
            case PREPARED -> external != null && external.name() != null;
            case VOTING -> transaction.commitState() != null;
            case COMMITTED, ABORTED ->
                transaction.commitState() != null
                        && !transaction.hasChanges()
                        && transaction.read().isEmpty();
        };
        RestoreContext.require(possible, "the state of a transaction is inconsistent with its other fields", source);
        RestoreContext.require(transaction.leaseMillis() >= 0, "a transaction has a negative lease duration", source);
    }

    private static void readEntries(Transaction transaction, EntryStore store, ByteSource source)
            throws MalformedBytesException {
        for (long entry : StoredValueCodec.ascending(source)) {
            EntryLock lock = store.lock(entry);
            RestoreContext.require(
                    lock.isFree(), "an entry written by one transaction is also locked by another", source);
            lock.writtenBy(transaction);
            transaction.addWritten(entry);
        }
        for (long entry : StoredValueCodec.ascending(source)) {
            EntryLock lock = store.lock(entry);
            RestoreContext.require(
                    lock.writer() == null && lock.taker() == null,
                    "an entry taken by one transaction is also written or taken by another",
                    source);
            lock.takenBy(transaction);
            transaction.addTaken(entry);
        }
        for (long entry : StoredValueCodec.ascending(source)) {
            EntryLock lock = store.lock(entry);
            RestoreContext.require(
                    lock.writer() == null,
                    "a transaction has a read lock on an entry whose write is not committed",
                    source);
            lock.readBy(transaction);
            transaction.addRead(entry);
        }
    }

    private static ExternalTransaction readForeign(ByteSource source) throws MalformedBytesException {
        var form = new ExternalTransaction.SerializedForm(
                source.bytes(PackedFields.MAX_BYTES, "manager"), source.number());
        String manager = name(source);
        return ExternalTransaction.restored(new ExternalTransaction.Frozen(
                form,
                manager == null ? null : new ExternalTransaction.CanonicalName(manager, form.transaction()),
                source.number(),
                source.int32("questions"),
                source.flag(),
                StoredValueCodec.time(source),
                StoredValueCodec.origins(source)));
    }

    private static TwoPhaseCommitState readBallot(ByteSource source) throws MalformedBytesException {
        var commitState = new TwoPhaseCommitState();
        commitState.setUntil(StoredValueCodec.time(source));
        for (int count = source.count(5, "participants"); count > 0; count--) {
            TwoPhaseCommitState.Participant member =
                    commitState.add(source.bytes(PackedFields.MAX_BYTES, "participant"), source.number());
            member.name = name(source);
            member.progress = source.constant(TwoPhaseCommitState.Progress.values());
            member.joiners.addAll(StoredValueCodec.origins(source));
        }
        for (int count = source.count(3, "requests"); count > 0; count--) {
            commitState
                    .completionWaiters()
                    .add(new TwoPhaseCommitState.CompletionWaiter(
                            StoredValueCodec.origin(source), StoredValueCodec.time(source)));
        }
        return commitState;
    }
}
