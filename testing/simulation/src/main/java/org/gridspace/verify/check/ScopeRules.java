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
import org.gridspace.verify.history.Scope;
import org.jspecify.annotations.Nullable;

/**
 * What must hold of scoped sessions: they touch entries of their key only, and nothing that is asked after the end of their hold was answered is done. The
 * search knows the rest: none of their operations comes after that end.
 */
final class ScopeRules {
    private final History history;
    private final List<Violation> violations = new ArrayList<>();

    ScopeRules(History history) {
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
            boolean isEnd = operation.action() instanceof Action.Commit || operation.action() instanceof Action.Abort;
            if (isEnd && operation.result() instanceof Result.Done) {
                ends.put(operation.action().transaction(), operation);
            }
        }
        for (Operation operation : history.operations()) {
            Scope scope = history.scopes().get(operation.session());
            if (scope != null && operation.result().isAnswer()) {
                check(operation, scope, keys, ends.get(scope.hold()));
            }
        }
        return violations;
    }

    private void check(Operation operation, Scope scope, Map<Long, Integer> keys, @Nullable Operation end) {
        List<Long> touched = operation.result() instanceof Result.Found found
                ? found.ids()
                : EntryRules.written(operation.action()).stream().map(Item::id).toList();
        for (long id : touched) {
            if (keys.getOrDefault(id, scope.key()) != scope.key()) {
                add("a session for k" + scope.key() + " has touched entry #" + id, operation);
            }
        }
        if (end != null && end.responded().order() < operation.invoked().order()) {
            add("a session has done something after the end of its hold: " + operation, operation);
        }
    }

    private void add(String explanation, Operation operation) {
        violations.add(new Violation(Violation.Kind.SCOPE, explanation, List.of(operation.number())));
    }
}
