package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Item;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.Result;
import org.jspecify.annotations.Nullable;

/** When entries have become visible, or may have, as far as the clients know. Immutable. */
final class Changes {
    private final Map<Long, Operation> commits = new HashMap<>();
    private final Map<Long, Operation> aborts = new HashMap<>();
    private final Map<Long, Change> appearances = new HashMap<>();
    private final List<Change> certain = new ArrayList<>();
    private final List<Operation> matches = new ArrayList<>();
    /** Match sets under transactions: one that failed on a later page has kept what was on the first ones. */
    private final List<Operation> sets = new ArrayList<>();

    private final Map<Long, Long> writtenIn = new HashMap<>();

    /**
     * An entry has become visible.
     *
     * @param from after this moment
     * @param to before this one if it is certain
     * @param isReturn whether it had been taken; otherwise it was written
     */
    record Change(Item item, long from, long to, boolean isReturn) {}

    Changes(History history) {
        for (Operation operation : history.operations()) {
            Action action = operation.action();
            if (action instanceof Action.Contents && action.transaction() != 0) {
                sets.add(operation);
            }
            if (operation.result() instanceof Result.NotDone) {
                continue;
            } else if (action instanceof Action.Commit) {
                commits.put(action.transaction(), operation);
            } else if (action instanceof Action.Abort && operation.isKnown()) {
                aborts.put(action.transaction(), operation);
            } else if (action instanceof Action.Match && !(operation.result() instanceof Result.Nothing)) {
                matches.add(operation);
            }
        }
        for (Operation operation : history.operations()) {
            if (!(operation.result() instanceof Result.NotDone)) {
                EntryRules.written(operation.action()).forEach(item -> appears(item, operation));
            }
        }
        matches.forEach(this::returns);
    }

    private void appears(Item item, Operation writer) {
        long transaction = writer.action().transaction();
        writtenIn.put(item.id(), transaction);
        Operation effective = transaction == 0 ? writer : commits.get(transaction);
        if (effective == null) {
            return;
        }
        boolean isCertain = writer.isKnown() && effective.isKnown();
        if (transaction != 0
                && writer != effective) { // until the commit it may be taken or expire, and nobody else has seen it
            isCertain &= !item.isMortal();
            for (Operation match : matches) {
                if (match.action().transaction() == transaction && takes(match) && mayHaveHad(match, item)) {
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
        if (abort != null && taker.result() instanceof Result.Found found && takes(taker)) {
            for (long id : found.ids()) {
                Change appearance = appearances.get(id); // null for what the transaction itself has written
                if (appearance != null && !appearance.item.isMortal()) {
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
        return operation.action() instanceof Action.Match match && match.takes();
    }

    /** Those that have certainly happened, in no order. */
    List<Change> certain() {
        return certain;
    }

    /** How an entry became visible first, maybe; null if it certainly didn't. */
    @Nullable
    Change appearance(long item) {
        return appearances.get(item);
    }

    /** Whether an entry was written under that transaction. */
    boolean isWrittenIn(long item, long transaction) {
        return transaction != 0 && transaction == writtenIn.getOrDefault(item, 0L);
    }

    /** Whoever has taken an entry, or may have. */
    List<Operation> takers(Item item) {
        return matches.stream()
                .filter(one -> takes(one) && mayHaveHad(one, item))
                .toList();
    }

    /** All of those that may have happened after one moment and before another. */
    long appearances(List<Integer> keys, long after, long before) {
        return appearances.values().stream()
                .filter(one -> keys.contains(one.item.key()) && one.from < before && one.to > after)
                .count();
    }

    /** How often an entry may have come back before a moment; or, if that counts, have been released by who had read it. */
    long returns(Item item, boolean releasesCount, long before) {
        long matched = matches.stream()
                .filter(one -> one.invoked().order() < before && mayHaveHad(one, item))
                .filter(one -> takes(one) || releasesCount && one.action().transaction() != 0)
                .count();
        return !releasesCount
                ? matched
                : matched
                        + sets.stream()
                                .filter(one -> one.invoked().order() < before)
                                .filter(one ->
                                        ((Action.Contents) one.action()).keys().contains(item.key()))
                                .count();
    }

    private static boolean mayHaveHad(Operation match, Item item) {
        return match.result() instanceof Result.Found found
                ? found.ids().contains(item.id())
                : ((Action.Match) match.action()).keys().contains(item.key());
    }
}
