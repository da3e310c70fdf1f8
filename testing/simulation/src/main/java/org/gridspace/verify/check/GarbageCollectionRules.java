package org.gridspace.verify.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.HolderStepKind;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;

/**
 * Checks the garbage collection of shared objects. A node must not be collected while a process that uses the heap (a
 * holder) can reach it. All unreachable nodes must be collected by the end of the history.
 */
final class GarbageCollectionRules {
    /** The time for which a holder can stay out of contact before the space forgets it. */
    private static final long ABSENCE_MILLIS = 600_000;

    /** Objects with a number up to this value are roots and are never collected. */
    private static final long ROOTS = 255;

    private final History history;
    private final List<Operation> steps;
    private final List<Violation> violations = new ArrayList<>();

    GarbageCollectionRules(History history) {
        this.history = history;
        steps = history.operations().stream()
                .filter(operation -> operation.action() instanceof RecordedRequest.Keep)
                .toList();
    }

    List<Violation> violations() {
        if (history.dataLosses()
                .isEmpty()) { // After an allowed data loss, any object, holder report or pin can be missing.
            checkHolders();
            checkEnd();
        }
        return violations;
    }

    private void checkHolders() {
        Map<Integer, Long> lastContactMillis = new HashMap<>();
        Set<Integer> forgotten = new TreeSet<>();
        for (Operation step : steps.stream().filter(Operation::isKnown).toList()) {
            long since =
                    lastContactMillis.getOrDefault(step.client(), step.invoked().millis());
            if (step.responded().millis() - since + history.earlyMillis() >= ABSENCE_MILLIS) {
                forgotten.add(step.client());
            }
            if (!forgotten.contains(step.client())) {
                check(step);
            }
            if (step.result().isSuccess()) {
                lastContactMillis.put(step.client(), step.invoked().millis());
            }
        }
    }

    private void check(Operation step) {
        RecordedRequest.Keep keep = keep(step);
        if (step.result() instanceof OperationResult.Kept kept) {
            Set<Long> reachable = reachable(keep.has(), kept.found());
            kept.gone().stream()
                    .filter(reachable::contains)
                    .findFirst()
                    .ifPresent(node -> add(
                            "node " + node + " was collected although a holder references it or can reach it: " + step,
                            step));
        } else if (keep.deed() != HolderStepKind.FOUND && keep.has().containsAll(keep.nodes())) {
            add("a step was refused although it uses only objects that its holder references: " + step, step);
        }
    }

    private void checkEnd() {
        Map<Long, List<Long>> found = new TreeMap<>();
        Map<Long, Operation> counted = new TreeMap<>();
        Set<Long> roots = new TreeSet<>();
        for (Operation step : steps) {
            if (keep(step).deed() == HolderStepKind.COUNT && step.result() instanceof OperationResult.Kept kept) {
                found.putAll(kept.found());
                keep(step).nodes().forEach(node -> counted.put(node, step));
                roots.addAll(keep(step).has());
            }
        }
        counted.keySet().stream().filter(node -> node > 0 && node <= ROOTS).forEach(roots::add);
        Set<Long> needed = reachable(withPinned(roots, true), found);
        Set<Long> allowed = reachable(withPinned(roots, false), found);
        for (Map.Entry<Long, Operation> each : counted.entrySet()) {
            long node = each.getKey();
            if (found.containsKey(node) ? !allowed.contains(node) : needed.contains(node)) {
                String what = found.containsKey(node)
                        ? " survived the final collection although it is unreachable"
                        : " is missing after the final collection although it is pinned or reachable";
                add("node " + node + what, each.getValue());
                return;
            }
        }
    }

    /**
     * Returns the roots together with the objects that are pinned at the end: those that are certainly pinned if
     * {@code forCertain} is set, otherwise those that may be pinned, depending on steps with an unknown outcome.
     */
    private Set<Long> withPinned(Set<Long> roots, boolean forCertain) {
        Set<Long> all = new TreeSet<>(roots);
        Map<Long, Integer> pins = new HashMap<>();
        for (Operation step : steps) {
            HolderStepKind deed = keep(step).deed();
            boolean counts = step.isKnown() ? step.result().isSuccess() : forCertain == (deed == HolderStepKind.UNPIN);
            if (counts && deed == HolderStepKind.PIN_FOR_GOOD) {
                all.addAll(keep(step).nodes());
            } else if (counts && (deed == HolderStepKind.PIN || deed == HolderStepKind.UNPIN)) {
                keep(step).nodes().forEach(node -> pins.merge(node, deed == HolderStepKind.PIN ? 1 : -1, Integer::sum));
            }
        }
        pins.values().removeIf(count -> count <= 0);
        all.addAll(pins.keySet());
        return all;
    }

    private static Set<Long> reachable(Collection<Long> from, Map<Long, List<Long>> references) {
        Set<Long> reachable = new TreeSet<>();
        var open = new ArrayDeque<>(from);
        while (!open.isEmpty()) {
            long node = open.remove();
            if (reachable.add(node)) {
                open.addAll(references.getOrDefault(node, List.of()));
            }
        }
        return reachable;
    }

    private static RecordedRequest.Keep keep(Operation step) {
        return (RecordedRequest.Keep) step.action();
    }

    private void add(String explanation, Operation step) {
        violations.add(Violation.of(Violation.Kind.GARBAGE, explanation, step));
    }
}
