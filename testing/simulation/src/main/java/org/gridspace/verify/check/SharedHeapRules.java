package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.SharedField;
import org.jspecify.annotations.Nullable;

/**
 * Checks what processes see of a shared heap. Each view must equal the state that the heap had after one particular
 * change, and must not be older than any reply that was received before the request was sent. Requests to the heap must
 * be atomic, and each reply must report all changes made by other processes.
 */
final class SharedHeapRules {
    private final History history;
    private final SharedHeapHistory heap;
    private final List<Violation> violations = new ArrayList<>();

    SharedHeapRules(History history, SharedHeapHistory heap) {
        this.history = history;
        this.heap = heap;
    }

    List<Violation> violations() {
        heap.contradictions.forEach(one -> add("two replies disagree about the change number of a step: " + one, one));
        checkOrder();
        for (Operation step : heap.steps) {
            checkOutcome(step);
            OperationResult.Shared answer = SharedHeapHistory.replyOf(step);
            if (answer != null) {
                checkReportedChanges(step, answer);
                checkSeen(step, answer);
            }
        }
        new BoundCells().check();
        return violations;
    }

    private void checkOutcome(Operation step) {
        long change = heap.changeOf(step);
        OperationResult.Shared answer = SharedHeapHistory.replyOf(step);
        if (change != 0 && step.result() instanceof OperationResult.NotDone) {
            add("a step was refused but took effect: " + step, step);
        } else if (change != 0 && answer != null && change > answer.epoch()) {
            add("a step was acknowledged before it took effect: " + step, step);
        } else if (change == 0
                && answer != null
                && !SharedHeapHistory.share(step).cells().isEmpty()) {
            checkLost(step);
        }
    }

    /**
     * Checks a successful step that no reply reports. This is correct only if no other client has requested the whole
     * heap since.
     */
    private void checkLost(Operation step) {
        for (Operation later : heap.steps) {
            if (later.client() != step.client()
                    && SharedHeapHistory.share(later).epoch() == 0
                    && SharedHeapHistory.replyOf(later) != null
                    && later.invoked().order() > step.responded().order()) {
                add("the changes of a step were lost: " + step + ", and " + later, step, later);
                return;
            }
        }
    }

    /**
     * Checks that a step sent after a reply was received sees at least that reply's change, and that its own change
     * comes later.
     */
    private void checkOrder() {
        List<Operation> answered = heap.steps.stream()
                .filter(step -> SharedHeapHistory.replyOf(step) != null)
                .sorted(Comparator.comparingLong(step -> step.responded().order()))
                .toList();
        int next = 0;
        long known = 0;
        Operation last = null;
        for (Operation step : heap.steps) {
            while (next < answered.size()
                    && answered.get(next).responded().order() < step.invoked().order()) {
                Operation before = answered.get(next++);
                OperationResult.Shared earlierReply = SharedHeapHistory.replyOf(before);
                if (earlierReply != null && earlierReply.epoch() > known) {
                    known = earlierReply.epoch();
                    last = before;
                }
            }
            OperationResult.Shared answer = SharedHeapHistory.replyOf(step);
            long change = heap.changeOf(step);
            if (last != null && (answer != null && answer.epoch() < known || change != 0 && change <= known)) {
                add("the heap reverted to an earlier state: " + last + ", and then " + step, last, step);
                return;
            }
        }
    }

    /**
     * Checks that a reply reports all changes by other clients that the process did not know yet. The reply may also
     * report the client's own changes, because the client may have a new session by now.
     */
    private void checkReportedChanges(Operation step, OperationResult.Shared answer) {
        long since = SharedHeapHistory.share(step).epoch();
        if (since >= answer.epoch()) {
            return;
        }
        for (Operation change :
                heap.byChange().subMap(since, false, answer.epoch(), true).values()) {
            long number = SharedHeapHistory.share(change).number();
            if (change.client() != step.client() && !answer.changes().containsKey(number)) {
                add("a reply does not report step s" + number + ": " + step, change, step);
                return;
            }
        }
    }

    private void checkSeen(Operation step, OperationResult.Shared answer) {
        for (Map.Entry<SharedField, Long> each : answer.seen().entrySet()) {
            SharedField cell = each.getKey();
            Operation writer = heap.writer(cell, answer.seenAt());
            long expected = writer == null ? 0 : SharedHeapHistory.share(writer).number();
            if (each.getValue() != expected && !(cell.bound() && each.getValue() == 0)) {
                add(
                        "a process sees " + name(each.getValue()) + " in " + cell + ", but after change "
                                + answer.seenAt() + " it contained " + name(expected) + ": " + step,
                        writer == null ? step : writer,
                        step);
                return;
            }
        }
    }

    private static String name(long number) {
        return number == 0 ? "nothing" : "s" + number;
    }

    /**
     * Checks session-bound cells, which are cleared when the session of their last writer ends. Such a cell must not be
     * cleared before that, must not regain its value, and must be cleared by the end of the history.
     */
    private final class BoundCells {
        private final Map<Operation, Operation> emptied = new HashMap<>();

        void check() {
            List<Operation> inOrder = heap.steps.stream()
                    .filter(step -> SharedHeapHistory.replyOf(step) != null)
                    .sorted(Comparator.comparingLong(SharedHeapRules::seenAt))
                    .toList();
            for (Operation step : inOrder) {
                OperationResult.Shared answer = SharedHeapHistory.replyOf(step);
                for (Map.Entry<SharedField, Long> each : answer == null
                        ? List.<Map.Entry<SharedField, Long>>of()
                        : answer.seen().entrySet()) {
                    Operation writer = heap.writer(each.getKey(), seenAt(step));
                    if (each.getKey().bound() && writer != null) {
                        check(writer, step, each.getValue() == 0);
                    }
                }
            }
        }

        private void check(Operation writer, Operation step, boolean isEmpty) {
            Operation before = emptied.get(writer);
            if (!isEmpty && before != null && seenAt(before) < seenAt(step)) {
                add(
                        "a session-bound value reappeared after it was cleared: " + before + ", and " + step,
                        writer,
                        before,
                        step);
            } else if (!isEmpty && step.invoked().millis() >= history.quietMillis() && history.quietMillis() > 0) {
                add("a session-bound value still exists after its session ended: " + step, writer, step);
            } else if (isEmpty && before == null) {
                emptied.put(writer, step);
                Operation alive = proofOfLife(writer.session(), step);
                if (alive != null) {
                    add(
                            "a session-bound value was cleared before its session ended: " + step + ", and " + alive,
                            step,
                            alive);
                }
            }
        }

        /**
         * Returns a step that the session performed inside a monitor after the given operation had returned, or
         * {@code null}. Such a step proves that the session had not ended.
         */
        private @Nullable Operation proofOfLife(long session, Operation after) {
            return heap.steps.stream()
                    .filter(step -> step.session() == session
                            && step.invoked().order() > after.responded().order()
                            && SharedHeapHistory.replyOf(step) != null
                            && !SharedHeapHistory.share(step).held().isEmpty())
                    .findFirst()
                    .orElse(null);
        }
    }

    private static long seenAt(Operation step) {
        OperationResult.Shared answer = SharedHeapHistory.replyOf(step);
        return answer == null ? 0 : answer.seenAt();
    }

    private void add(String explanation, Operation... operations) {
        violations.add(Violation.of(Violation.Kind.HEAP, explanation, operations));
    }
}
