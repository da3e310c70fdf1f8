package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedEntry;
import org.gridspace.verify.history.RecordedRequest;
import org.jspecify.annotations.Nullable;

/**
 * Determines when each entry became visible, or may have become visible, according to a recorded history. Immutable.
 */
final class EntryVisibilityHistory {
    private final Map<Long, Operation> commits = new HashMap<>();
    private final Map<Long, Operation> aborts = new HashMap<>();
    private final Map<Long, Change> appearances = new HashMap<>();
    private final List<Change> certain = new ArrayList<>();
    private final List<Operation> matches = new ArrayList<>();
    /**
     * Match set reads under transactions. Even one that failed on a later page keeps the entries of its earlier pages
     * locked.
     */
    private final List<Operation> sets = new ArrayList<>();

    private final Map<Long, Long> writtenIn = new HashMap<>();

    /**
     * An entry becoming visible.
     *
     * @param from the position in the history after which it happened
     * @param to the position before which it happened, if it certainly happened
     * @param isReturn {@code true} if a take was undone, {@code false} if the entry was written
     */
    record Change(RecordedEntry item, long from, long to, boolean isReturn) {}

    EntryVisibilityHistory(History history) {
        for (Operation operation : history.operations()) {
            RecordedRequest action = operation.action();
            if (action instanceof RecordedRequest.Contents && action.transaction() != 0) {
                sets.add(operation);
            }
            if (operation.result() instanceof OperationResult.NotDone) {
                continue;
            } else if (action instanceof RecordedRequest.Commit) {
                commits.put(action.transaction(), operation);
            } else if (action instanceof RecordedRequest.Abort && operation.isKnown()) {
                aborts.put(action.transaction(), operation);
            } else if (action instanceof RecordedRequest.Match
                    && !(operation.result() instanceof OperationResult.Nothing)) {
                matches.add(operation);
            }
        }
        for (Operation operation : history.operations()) {
            if (!(operation.result() instanceof OperationResult.NotDone)) {
                EntryRules.written(operation.action()).forEach(item -> appears(item, operation));
            }
        }
        matches.forEach(this::returns);
    }

    private void appears(RecordedEntry item, Operation writer) {
        long transaction = writer.action().transaction();
        writtenIn.put(item.id(), transaction);
        Operation effective = transaction == 0 ? writer : commits.get(transaction);
        if (effective == null) {
            return;
        }
        boolean isCertain = writer.isKnown() && effective.isKnown();
        if (transaction != 0
                && writer != effective) { // Before the commit, the entry can expire or be taken by its own transaction,
            // without ever becoming visible to others.
            isCertain &= !item.canExpire();
            for (Operation match : matches) {
                if (match.action().transaction() == transaction && takes(match) && mayHaveMatched(match, item)) {
                    isCertain = false;
                    if (match.isKnown()) {
                        return;
                    }
                }
            }
        }
        var change = new Change(
                item, effective.invoked().order(), effective.responded().order(), false);
        appearances.put(item.id(), change);
        if (isCertain) {
            certain.add(change);
        }
    }

    private void returns(Operation taker) {
        Operation abort = aborts.get(taker.action().transaction());
        if (abort != null && taker.result() instanceof OperationResult.Found found && takes(taker)) {
            for (long id : found.ids()) {
                Change appearance = appearances.get(id); // null if the transaction wrote the entry itself
                if (appearance != null && !appearance.item.canExpire()) {
                    certain.add(new Change(
                            appearance.item,
                            taker.responded().order(),
                            abort.responded().order(),
                            true));
                }
            }
        }
    }

    private static boolean takes(Operation operation) {
        return operation.action() instanceof RecordedRequest.Match match && match.takes();
    }

    /** Returns the changes that certainly happened, in no particular order. */
    List<Change> certain() {
        return certain;
    }

    /**
     * Returns the change that may have first made an entry visible, or {@code null} if the entry certainly never became
     * visible.
     */
    @Nullable
    Change appearance(long item) {
        return appearances.get(item);
    }

    /** Returns whether an entry was written under the given transaction. */
    boolean isWrittenIn(long item, long transaction) {
        return transaction != 0 && transaction == writtenIn.getOrDefault(item, 0L);
    }

    /** Returns the operations that took an entry or may have taken it. */
    List<Operation> takers(RecordedEntry item) {
        return matches.stream()
                .filter(one -> takes(one) && mayHaveMatched(one, item))
                .toList();
    }

    /**
     * Counts the entries with one of the given keys that may have first become visible between two positions in the
     * history.
     */
    long appearances(List<Integer> keys, long after, long before) {
        return appearances.values().stream()
                .filter(one -> keys.contains(one.item.key()) && one.from < before && one.to > after)
                .count();
    }

    /**
     * Returns how many times an entry may have been put back before the given position. If {@code releasesCount} is
     * set, releases of read locks are counted too.
     */
    long returns(RecordedEntry item, boolean releasesCount, long before) {
        long matched = matches.stream()
                .filter(one -> one.invoked().order() < before && mayHaveMatched(one, item))
                .filter(one -> takes(one) || releasesCount && one.action().transaction() != 0)
                .count();
        return !releasesCount
                ? matched
                : matched
                        + sets.stream()
                                .filter(one -> one.invoked().order() < before)
                                .filter(one -> ((RecordedRequest.Contents) one.action())
                                        .keys()
                                        .contains(item.key()))
                                .count();
    }

    private static boolean mayHaveMatched(Operation match, RecordedEntry item) {
        return match.result() instanceof OperationResult.Found found
                ? found.ids().contains(item.id())
                : ((RecordedRequest.Match) match.action()).keys().contains(item.key());
    }
}
