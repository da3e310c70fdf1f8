package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;
import org.gridspace.verify.history.SharedField;
import org.jspecify.annotations.Nullable;

/**
 * Reconstructs the sequence of changes to the shared heap from a history. The reply to each heap request (step) reports
 * the number of the change that the request made, and the final reply reports the numbers of all changes. Immutable.
 */
final class SharedHeapHistory {
    /** Operations that reveal a contradiction: one step with two change numbers, or one change number for two steps. */
    final List<Operation> contradictions = new ArrayList<>();
    /** All heap steps, in invocation order. */
    final List<Operation> steps = new ArrayList<>();

    private final Map<Long, Long> changes = new HashMap<>();
    private final TreeMap<Long, Operation> byChange = new TreeMap<>();
    private final Map<SharedField, TreeMap<Long, Operation>> cells = new HashMap<>();

    SharedHeapHistory(History history) {
        for (Operation operation : history.operations()) {
            if (operation.action() instanceof RecordedRequest.Share) {
                steps.add(operation);
            }
        }
        for (Operation operation : steps) {
            if (operation.result() instanceof OperationResult.Shared shared) {
                shared.changes().forEach((step, change) -> {
                    Long before = changes.putIfAbsent(step, change);
                    if (before != null && !before.equals(change)) {
                        contradictions.add(operation);
                    }
                });
            }
        }
        for (Operation operation : steps) {
            Long change = changes.get(share(operation).number());
            if (change != null) {
                if (byChange.putIfAbsent(change, operation) != null) {
                    contradictions.add(operation);
                }
                share(operation)
                        .cells()
                        .forEach(cell -> cells.computeIfAbsent(cell, any -> new TreeMap<>())
                                .put(change, operation));
            }
        }
    }

    static RecordedRequest.Share share(Operation operation) {
        return (RecordedRequest.Share) operation.action();
    }

    /** Returns the reply to a step, or {@code null} if the step was refused or got no reply. */
    static OperationResult.@Nullable Shared replyOf(Operation operation) {
        return operation.result() instanceof OperationResult.Shared shared ? shared : null;
    }

    /** Returns the change number of a step, or 0 if no reply reports it. */
    long changeOf(Operation step) {
        return changes.getOrDefault(share(step).number(), 0L);
    }

    /** Returns all steps that changed the heap, by change number. */
    TreeMap<Long, Operation> byChange() {
        return byChange;
    }

    /**
     * Returns the last step that wrote a cell up to and including the given change, or {@code null} if there is none.
     */
    @Nullable
    Operation writer(SharedField cell, long upTo) {
        TreeMap<Long, Operation> writers = cells.get(cell);
        Map.Entry<Long, Operation> last = writers == null ? null : writers.floorEntry(upTo);
        return last == null ? null : last.getValue();
    }
}
