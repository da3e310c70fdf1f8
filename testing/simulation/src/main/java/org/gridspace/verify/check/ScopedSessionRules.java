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
import org.gridspace.verify.history.ScopedSessionInfo;
import org.jspecify.annotations.Nullable;

/**
 * Checks the operations of scoped sessions (the restricted sessions of tasks) in a recorded history. Such a session may
 * access only entries with the key that it was opened for. Its requests must fail if they were sent after the end of
 * its transaction was confirmed. The linearizability search checks the rest: no operation of the session takes effect
 * after the transaction has ended.
 */
final class ScopedSessionRules {
    private final History history;
    private final List<Violation> violations = new ArrayList<>();

    ScopedSessionRules(History history) {
        this.history = history;
    }

    List<Violation> violations() {
        if (history.scopes().isEmpty()) {
            return violations;
        }
        Map<Long, Integer> keys = new HashMap<>();
        Map<Long, Operation> ends = new HashMap<>();
        for (Operation operation : history.operations()) {
            EntryRules.written(operation.action()).forEach(item -> keys.put(item.id(), item.key()));
            boolean isEnd = operation.action() instanceof RecordedRequest.Commit
                    || operation.action() instanceof RecordedRequest.Abort;
            if (isEnd && operation.result() instanceof OperationResult.Done) {
                ends.put(operation.action().transaction(), operation);
            }
        }
        for (Operation operation : history.operations()) {
            ScopedSessionInfo scope = history.scopes().get(operation.session());
            if (scope != null && operation.result().isSuccess()) {
                check(operation, scope, keys, ends.get(scope.hold()));
            }
        }
        return violations;
    }

    private void check(Operation operation, ScopedSessionInfo scope, Map<Long, Integer> keys, @Nullable Operation end) {
        List<Long> touched = operation.result() instanceof OperationResult.Found found
                ? found.ids()
                : EntryRules.written(operation.action()).stream()
                        .map(RecordedEntry::id)
                        .toList();
        for (long id : touched) {
            if (keys.getOrDefault(id, scope.key()) != scope.key()) {
                add(
                        "a session scoped to key k" + scope.key() + " accessed entry #" + id
                                + ", which has another key",
                        operation);
            }
        }
        if (end != null && end.responded().order() < operation.invoked().order()) {
            add("a scoped session performed an operation after its transaction had ended: " + operation, operation);
        }
    }

    private void add(String explanation, Operation operation) {
        violations.add(new Violation(Violation.Kind.SCOPE, explanation, List.of(operation.number())));
    }
}
