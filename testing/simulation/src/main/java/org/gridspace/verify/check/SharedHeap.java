package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.Cell;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.Result;
import org.jspecify.annotations.Nullable;

/** What has become of the heap that clients share, change by change: which step each was is told in answers, and in the end all of them are. Immutable. */
final class SharedHeap {
    /** Steps that somebody was told of with two different changes, and their operations. */
    final List<Operation> contradictions = new ArrayList<>();
    /** All steps, by invocation. */
    final List<Operation> steps = new ArrayList<>();

    private final Map<Long, Long> changes = new HashMap<>();
    private final TreeMap<Long, Operation> byChange = new TreeMap<>();
    private final Map<Cell, TreeMap<Long, Operation>> cells = new HashMap<>();

    SharedHeap(History history) {
        for (Operation operation : history.operations()) {
            if (operation.action() instanceof Action.Share) {
                steps.add(operation);
            }
        }
        for (Operation operation : steps) {
            if (operation.result() instanceof Result.Shared shared) {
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

    static Action.Share share(Operation operation) {
        return (Action.Share) operation.action();
    }

    /** What a step was answered; null if it has no answer, or was refused. */
    static Result.@Nullable Shared answer(Operation operation) {
        return operation.result() instanceof Result.Shared shared ? shared : null;
    }

    /** Which change a step was, 0 if nobody was told of it. */
    long changeOf(Operation step) {
        return changes.getOrDefault(share(step).number(), 0L);
    }

    /** All steps that changed something, by their changes. */
    TreeMap<Long, Operation> byChange() {
        return byChange;
    }

    /** The step that wrote a cell last up to a change; null if none did. */
    @Nullable
    Operation writer(Cell cell, long upTo) {
        TreeMap<Long, Operation> its = cells.get(cell);
        Map.Entry<Long, Operation> last = its == null ? null : its.floorEntry(upTo);
        return last == null ? null : last.getValue();
    }
}
