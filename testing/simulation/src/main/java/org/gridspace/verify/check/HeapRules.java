package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.verify.history.Cell;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.Result;
import org.jspecify.annotations.Nullable;

/**
 * What must hold of what processes see of a shared heap: all that one finds at a time was there after one change, which is never an earlier one than what
 * anybody knew when it asked; a step is seen as a whole or not at all; and each answer tells of all that others have changed.
 */
final class HeapRules {
    private final History history;
    private final SharedHeap heap;
    private final List<Violation> violations = new ArrayList<>();

    HeapRules(History history, SharedHeap heap) {
        this.history = history;
        this.heap = heap;
    }

    List<Violation> violations() {
        heap.contradictions.forEach(one -> add("two answers disagree on which change a step was: " + one, one));
        checkOrder();
        for (Operation step : heap.steps) {
            checkOutcome(step);
            Result.Shared answer = SharedHeap.answer(step);
            if (answer != null) {
                checkNews(step, answer);
                checkSeen(step, answer);
            }
        }
        new BoundCells().check();
        return violations;
    }

    private void checkOutcome(Operation step) {
        long change = heap.changeOf(step);
        Result.Shared answer = SharedHeap.answer(step);
        if (change != 0 && step.result() instanceof Result.NotDone) {
            add("a step was refused, and is done: " + step, step);
        } else if (change != 0 && answer != null && change > answer.epoch()) {
            add("a step was answered before it was done: " + step, step);
        } else if (change == 0
                && answer != null
                && !SharedHeap.share(step).cells().isEmpty()) {
            checkLost(step);
        }
    }

    /** A step that was done, and that nobody has heard of: then nobody else may have asked for everything since. */
    private void checkLost(Operation step) {
        for (Operation later : heap.steps) {
            if (later.client() != step.client()
                    && SharedHeap.share(later).epoch() == 0
                    && SharedHeap.answer(later) != null
                    && later.invoked().order() > step.responded().order()) {
                add("what a step has changed is lost: " + step + ", and " + later, step, later);
                return;
            }
        }
    }

    /** Whoever asks later is answered as of the same change or a later one, and changes later. */
    private void checkOrder() {
        List<Operation> answered = heap.steps.stream()
                .filter(step -> SharedHeap.answer(step) != null)
                .sorted(Comparator.comparingLong(step -> step.responded().order()))
                .toList();
        int next = 0;
        long known = 0;
        Operation last = null;
        for (Operation step : heap.steps) {
            while (next < answered.size()
                    && answered.get(next).responded().order() < step.invoked().order()) {
                Operation before = answered.get(next++);
                Result.Shared its = SharedHeap.answer(before);
                if (its != null && its.epoch() > known) {
                    known = its.epoch();
                    last = before;
                }
            }
            Result.Shared answer = SharedHeap.answer(step);
            long change = heap.changeOf(step);
            if (last != null && (answer != null && answer.epoch() < known || change != 0 && change <= known)) {
                add("the heap has gone back: " + last + ", and then " + step, last, step);
                return;
            }
        }
    }

    /** Others' changes between what the process knew and the answer are all in it. Those of its own may be: it may have another session by now. */
    private void checkNews(Operation step, Result.Shared answer) {
        long since = SharedHeap.share(step).epoch();
        if (since >= answer.epoch()) {
            return;
        }
        for (Operation change :
                heap.byChange().subMap(since, false, answer.epoch(), true).values()) {
            long number = SharedHeap.share(change).number();
            if (change.client() != step.client() && !answer.changes().containsKey(number)) {
                add("an answer doesn't tell of s" + number + ": " + step, change, step);
                return;
            }
        }
    }

    private void checkSeen(Operation step, Result.Shared answer) {
        for (Map.Entry<Cell, Long> each : answer.seen().entrySet()) {
            Cell cell = each.getKey();
            Operation writer = heap.writer(cell, answer.seenAt());
            long expected = writer == null ? 0 : SharedHeap.share(writer).number();
            if (each.getValue() != expected && !(cell.bound() && each.getValue() == 0)) {
                add(
                        "a process sees " + name(each.getValue()) + " in " + cell + ", and after change "
                                + answer.seenAt() + " there was " + name(expected) + ": " + step,
                        writer == null ? step : writer,
                        step);
                return;
            }
        }
    }

    private static String name(long number) {
        return number == 0 ? "nothing" : "s" + number;
    }

    /** Cells that become empty with the session of who wrote them last: once, not before it ends, and for certain in the end. */
    private final class BoundCells {
        private final Map<Operation, Operation> emptied = new HashMap<>();

        void check() {
            List<Operation> inOrder = heap.steps.stream()
                    .filter(step -> SharedHeap.answer(step) != null)
                    .sorted(Comparator.comparingLong(HeapRules::seenAt))
                    .toList();
            for (Operation step : inOrder) {
                Result.Shared answer = SharedHeap.answer(step);
                for (Map.Entry<Cell, Long> each : answer == null
                        ? List.<Map.Entry<Cell, Long>>of()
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
                add("what had gone with its session is back: " + before + ", and " + step, writer, before, step);
            } else if (!isEmpty && step.invoked().millis() >= history.quietMillis() && history.quietMillis() > 0) {
                add("what belonged to a session is there after its end: " + step, writer, step);
            } else if (isEmpty && before == null) {
                emptied.put(writer, step);
                Operation alive = sign(writer.session(), step);
                if (alive != null) {
                    add("what belongs to a session has gone before its end: " + step + ", and " + alive, step, alive);
                }
            }
        }

        /** Something that a session did in a monitor after somebody's answer: it can't have ended by then. */
        private @Nullable Operation sign(long session, Operation after) {
            return heap.steps.stream()
                    .filter(step -> step.session() == session
                            && step.invoked().order() > after.responded().order()
                            && SharedHeap.answer(step) != null
                            && !SharedHeap.share(step).held().isEmpty())
                    .findFirst()
                    .orElse(null);
        }
    }

    private static long seenAt(Operation step) {
        Result.Shared answer = SharedHeap.answer(step);
        return answer == null ? 0 : answer.seenAt();
    }

    private void add(String explanation, Operation... operations) {
        violations.add(Violation.of(Violation.Kind.HEAP, explanation, operations));
    }
}
