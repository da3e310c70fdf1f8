package org.gridspace.server.engine.work;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.WatcherBucket;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.vocabulary.MatchKind;
import org.jspecify.annotations.Nullable;

/** Finds the blocked requests that can get an entry. Claims with groups are not among them, because they choose their entries. */
final class BlockedRequestFinder {
    private static final List<MatchKind> TAKES = List.of(MatchKind.TAKE, MatchKind.TAKE_IF_EXISTS);

    private final EntryStore store;
    private final TransactionTable transactions;

    BlockedRequestFinder(EntryStore store, TransactionTable transactions) {
        this.store = store;
        this.transactions = transactions;
    }

    /**
     * Returns the oldest blocked take that may take the entry, or null. Any take qualifies if the entry has no read
     * locks. If exactly one transaction has a read lock, only its takes qualify; with more read locks, none does.
     */
    @Nullable
    BlockedRequest firstTaker(List<WatcherBucket<BlockedRequest>> lines, long id, TypeNode type, byte[] fields) {
        EntryLock lock = store.lockIfAny(id);
        if (lock != null && lock.isToken()) {
            return null;
        }
        if (lock != null && !lock.readers().isEmpty()) {
            Transaction reader =
                    lock.readers().size() == 1 ? transactions.get(lock.readers().getLong(0)) : null;
            return reader == null ? null : firstTaker(reader, type, fields);
        }
        BlockedRequest first = null;
        boolean mayBeClaimed = !store.throttles().isClosed(type);
        for (WatcherBucket<BlockedRequest> line : lines) {
            for (MatchKind kind : TAKES) {
                BlockedRequest candidate = firstMatch(line.of(kind.ordinal()), type, fields, mayBeClaimed);
                if (candidate != null && (first == null || candidate.order() < first.order())) {
                    first = candidate;
                }
            }
        }
        return first;
    }

    @Nullable
    BlockedRequest firstTaker(Transaction transaction, TypeNode type, byte[] fields) {
        for (BlockedRequest wait : transaction.waits().values()) {
            if (wait.parameters().takes() && wait.isListed() && wait.matches(type, fields)) {
                return wait;
            }
        }
        return null;
    }

    private static @Nullable BlockedRequest firstMatch(
            Iterable<BlockedRequest> waits, TypeNode type, byte[] fields, boolean mayBeClaimed) {
        for (BlockedRequest wait : waits) {
            if ((mayBeClaimed || wait.parameters().claims() == null) && wait.matches(type, fields)) {
                return wait;
            }
        }
        return null;
    }

    static List<BlockedRequest> matchingRequests(
            List<WatcherBucket<BlockedRequest>> lines, List<MatchKind> kinds, TypeNode type, byte[] fields) {
        var matching = new ArrayList<BlockedRequest>();
        for (WatcherBucket<BlockedRequest> line : lines) {
            for (MatchKind kind : kinds) {
                for (BlockedRequest wait : line.of(kind.ordinal())) {
                    if (wait.matches(type, fields)) {
                        matching.add(wait);
                    }
                }
            }
        }
        matching.sort(Comparator.comparingLong(BlockedRequest::order));
        return matching;
    }
}
