package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.gridspace.verify.history.BrokenSession;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedEntry;
import org.gridspace.verify.history.RecordedRequest;
import org.gridspace.verify.history.ScopedSessionInfo;
import org.jspecify.annotations.Nullable;

/**
 * A part of a recorded history that can be checked independently. It contains all operations on one group of entry
 * keys; keys that a transaction or batch uses together are in the same group. Entries, transactions and operations are
 * renumbered from 0 within a partition. Immutable.
 */
final class HistoryPartition {
    final History history;
    final FinalityAnalysis finality;
    /** Operations that certainly took effect, in invocation order. */
    final List<Step> steps = new ArrayList<>();
    /** Writes and commits that may or may not have taken effect. */
    final List<Step> uncertainUpdates = new ArrayList<>();
    /** Takes that may have removed an entry without returning it, and transactional reads that may have locked one. */
    final List<Step> uncertainMatches = new ArrayList<>();

    final List<RecordedEntry> items = new ArrayList<>();
    /** The step that writes each item, by item number; {@code null} if no step writes the item. */
    final List<@Nullable Step> writers = new ArrayList<>();

    final List<TransactionState> transactions = new ArrayList<>();
    private final Map<Long, Integer> itemNumbers = new HashMap<>();
    private final Map<Long, Integer> transactionNumbers = new HashMap<>();

    /** An operation together with the numbers of the transactions and items that it involves. */
    static final class Step {
        final Operation operation;
        /**
         * Index in the list that contains this step: {@link HistoryPartition#steps}, {@link HistoryPartition#uncertainUpdates} or {@link HistoryPartition#uncertainMatches}.
         */
        final int number;
        /** The transaction that the operation runs under or ends; -1 for none. */
        final int txn;
        /** For an operation in a scoped session, the transaction whose end also ends that session; otherwise -1. */
        final int scopeTxn;
        /** The items that the operation writes or finds. */
        final int[] items;

        Step(Operation operation, int number, int txn, int scopeTxn, int[] items) {
            this.operation = operation;
            this.number = number;
            this.txn = txn;
            this.scopeTxn = scopeTxn;
            this.items = items;
        }

        long invoked() {
            return operation.invoked().order();
        }

        long responded() {
            return operation.responded().order();
        }
    }

    /** The known facts about a transaction and its end. */
    static final class TransactionState {
        final long transaction;
        /** Whether the client received confirmation of the commit. */
        boolean isCommitted;
        /** The commit request, if its outcome is unknown. */
        @Nullable
        Step uncertainCommit;

        /** Position in the history by which the client had committed or aborted the transaction. */
        long endedBy = Long.MAX_VALUE;

        long mayEndFromMillis = Long.MAX_VALUE;
        long hasEndedByMillis = Long.MAX_VALUE;

        TransactionState(long transaction) {
            this.transaction = transaction;
        }
    }

    private HistoryPartition(History history, FinalityAnalysis finality) {
        this.history = history;
        this.finality = finality;
    }

    /** Splits a history into independent partitions. */
    static List<HistoryPartition> of(History history) {
        var finality = new FinalityAnalysis(history);
        Map<Integer, List<Operation>> byGroup = grouped(history);
        List<HistoryPartition> partitions = new ArrayList<>();
        for (List<Operation> operations : byGroup.values()) {
            var partition = new HistoryPartition(history, finality);
            partition.fill(operations);
            partitions.add(partition);
        }
        return partitions;
    }

    // Grouping keys (union-find)

    private static Map<Integer, List<Operation>> grouped(History history) {
        Map<Integer, Integer> parents = new HashMap<>();
        Map<Long, Integer> keyOfTransaction = new HashMap<>();
        for (Operation operation : history.operations()) {
            List<Integer> keys = keys(operation.action());
            for (int key : keys) {
                join(parents, keys.get(0), key);
            }
            long transaction = operation.action().transaction();
            if (transaction != 0 && !keys.isEmpty()) {
                join(parents, keyOfTransaction.computeIfAbsent(transaction, any -> keys.get(0)), keys.get(0));
            }
        }
        Map<Integer, List<Operation>> groups = new TreeMap<>();
        for (Operation operation : history.operations()) {
            List<Integer> keys = keys(operation.action());
            Integer key =
                    keys.isEmpty() ? keyOfTransaction.get(operation.action().transaction()) : keys.get(0);
            if (key != null && !(operation.result() instanceof OperationResult.NotDone)) {
                groups.computeIfAbsent(root(parents, key), any -> new ArrayList<>())
                        .add(operation);
            }
        }
        return groups;
    }

    private static List<Integer> keys(RecordedRequest action) {
        if (action instanceof RecordedRequest.Match match) {
            return match.keys();
        } else if (action instanceof RecordedRequest.Contents contents) {
            return contents.keys();
        }
        return EntryRules.written(action).stream().map(RecordedEntry::key).toList();
    }

    private static int root(Map<Integer, Integer> parents, int key) {
        int at = key;
        int next = parents.getOrDefault(at, at);
        while (next != at) {
            at = next;
            next = parents.getOrDefault(at, at);
        }
        return at;
    }

    private static void join(Map<Integer, Integer> parents, int one, int other) {
        parents.put(root(parents, other), root(parents, one));
    }

    // Building a partition

    private void fill(List<Operation> operations) {
        Set<Long> seen = new HashSet<>();
        for (Operation operation : operations) {
            EntryRules.written(operation.action()).forEach(this::number);
            if (operation.result() instanceof OperationResult.Found found) {
                seen.addAll(found.ids());
            }
        }
        for (Operation operation : operations) {
            add(operation, seen);
        }
        transactions.forEach(txn -> computeEndBounds(txn, operations));
    }

    private void number(RecordedEntry item) {
        if (itemNumbers.putIfAbsent(item.id(), items.size()) == null) {
            items.add(item);
            writers.add(null);
        }
    }

    private void add(Operation operation, Set<Long> seen) {
        RecordedRequest action = operation.action();
        long transaction = action.transaction();
        int txn = transaction == 0 ? -1 : txn(transaction);
        ScopedSessionInfo scope = history.scopes().get(operation.session());
        int scopeTxn = scope == null ? -1 : txn(scope.hold());
        if (action instanceof RecordedRequest.Begin
                || action instanceof RecordedRequest.Contents contents && !(contents.atOnce() && operation.isKnown())) {
            return;
        }
        if (operation.isKnown()) {
            var step = new Step(operation, steps.size(), txn, scopeTxn, itemsOf(operation));
            steps.add(step);
            writes(step);
            if (action instanceof RecordedRequest.Match match
                    && (match.takes() ? finality.lossWithinMillis(operation) >= 0 : isFromMatchSet(operation))) {
                // The request may have been executed, lost and executed again, and may have matched another entry the
                // first time.
                uncertainMatches.add(new Step(operation, uncertainMatches.size(), txn, scopeTxn, new int[0]));
            }
            if (action instanceof RecordedRequest.Commit) {
                transactions.get(txn).isCommitted = true;
            }
        } else if (action instanceof RecordedRequest.Match match) {
            if (match.takes() || txn >= 0) {
                uncertainMatches.add(new Step(operation, uncertainMatches.size(), txn, scopeTxn, new int[0]));
            }
        } else if (action instanceof RecordedRequest.Commit
                || EntryRules.written(action).stream().anyMatch(item -> seen.contains(item.id()))) {
            var step = new Step(operation, uncertainUpdates.size(), txn, scopeTxn, itemsOf(operation));
            uncertainUpdates.add(step);
            writes(step);
            if (action instanceof RecordedRequest.Commit) {
                transactions.get(txn).uncertainCommit = step;
            }
        }
    }

    /** Returns whether a read belongs to a match set that is read under a transaction. */
    private boolean isFromMatchSet(Operation read) {
        long transaction = read.action().transaction();
        return transaction != 0
                && history.operations().stream()
                        .anyMatch(set -> set.action() instanceof RecordedRequest.Contents
                                && set.session() == read.session()
                                && set.action().transaction() == transaction
                                && set.invoked().order() < read.invoked().order()
                                && set.responded().order() > read.responded().order());
    }

    private void writes(Step step) {
        for (RecordedEntry item : EntryRules.written(step.operation.action())) {
            writers.set(itemNumbers.getOrDefault(item.id(), -1), step);
        }
    }

    private int[] itemsOf(Operation operation) {
        List<Long> ids = operation.result() instanceof OperationResult.Found found
                ? found.ids()
                : EntryRules.written(operation.action()).stream()
                        .map(RecordedEntry::id)
                        .toList();
        int[] numbers = new int[ids.size()];
        Arrays.setAll(numbers, i -> itemNumbers.computeIfAbsent(ids.get(i), this::unwritten));
        return numbers;
    }

    private int unwritten(long id) {
        items.add(new RecordedEntry(id, Integer.MIN_VALUE, Long.MAX_VALUE));
        writers.add(null);
        return items.size() - 1;
    }

    private int txn(long transaction) {
        return transactionNumbers.computeIfAbsent(transaction, number -> {
            transactions.add(new TransactionState(number));
            return transactions.size() - 1;
        });
    }

    /**
     * Computes the earliest and latest times at which a transaction can have ended without a confirmed commit or abort.
     */
    private void computeEndBounds(TransactionState txn, List<Operation> operations) {
        for (Operation operation : history.operations()) {
            if (operation.action() instanceof RecordedRequest.Begin begin && begin.transaction() == txn.transaction) {
                txn.mayEndFromMillis =
                        saturatedAdd(operation.invoked().millis(), begin.leaseMillis() - history.earlyMillis());
                txn.hasEndedByMillis = Math.max(
                        history.quietMillis(),
                        saturatedAdd(operation.responded().millis(), begin.leaseMillis() + history.lateMillis()));
            }
        }
        for (Operation operation : operations) {
            if (operation.action().transaction() == txn.transaction) {
                BrokenSession end = history.brokenSessions().get(operation.session());
                boolean isEnd = operation.action() instanceof RecordedRequest.Commit
                        || operation.action() instanceof RecordedRequest.Abort;
                if (isEnd && operation.isKnown()) {
                    txn.endedBy = operation.responded().order();
                }
                if (operation.action()
                        instanceof
                        RecordedRequest
                                .Abort) { // An abort can take effect even if the client does not wait for the reply.
                    txn.mayEndFromMillis =
                            Math.min(txn.mayEndFromMillis, operation.invoked().millis());
                }
                if (finality.isRevocable(operation)) {
                    txn.mayEndFromMillis = Long.MIN_VALUE;
                }
                if (end != null) {
                    txn.mayEndFromMillis = Long.MIN_VALUE;
                    txn.hasEndedByMillis = Math.min(txn.hasEndedByMillis, end.goneByMillis());
                }
            }
        }
    }

    /** Adds a duration to a time, returning {@link Long#MAX_VALUE} on overflow. */
    static long saturatedAdd(long millis, long more) {
        long sum = millis + more;
        return more > 0 && sum < millis ? Long.MAX_VALUE : sum;
    }

    /**
     * Returns the time by which an entry that this take removed, and that was never acknowledged, is certainly back in
     * the space.
     */
    long backByMillis(Step uncertainMatch) {
        if (uncertainMatch.operation.isKnown()) {
            return finality.lossWithinMillis(uncertainMatch.operation);
        }
        if (uncertainMatch.scopeTxn >= 0) { // If the scope's transaction commits, the entry does not return.
            TransactionState scopeTxn = transactions.get(uncertainMatch.scopeTxn);
            if (scopeTxn.isCommitted || scopeTxn.uncertainCommit != null) {
                return Long.MAX_VALUE;
            }
        }
        BrokenSession end = history.brokenSessions().get(uncertainMatch.operation.session());
        return end == null ? Long.MAX_VALUE : end.goneByMillis();
    }
}
