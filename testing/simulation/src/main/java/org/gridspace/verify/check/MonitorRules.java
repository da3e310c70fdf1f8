package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Monitor;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.Pause;
import org.gridspace.verify.history.Result;

/**
 * What must hold of the monitors of shared objects: all that holds of locks; what is done in a monitor is done before anything that a later holder does in
 * it, who knows of it from the beginning; and nobody is refused for a deadlock who isn't in one.
 */
final class MonitorRules {
    private static final int NONE = -1;

    private final History history;
    private final SharedHeap heap;
    private final List<Violation> violations = new ArrayList<>();

    /** A change that was made in a monitor, or how much whoever entered it knew. */
    private record Deed(long token, long change, boolean isEntry, Operation step) {}

    MonitorRules(History history, SharedHeap heap) {
        this.history = history;
        this.heap = heap;
    }

    List<Violation> violations() {
        History locks = asLocks();
        violations.addAll(new LockRules(locks).violations());
        violations.addAll(new ConditionRules(locks).violations());
        checkDeeds();
        for (Operation step : heap.steps) {
            checkPatience(step);
            if (step.result() instanceof Result.NotDone refused
                    && refused.reason().equals("DEADLOCK")
                    && !isDeadlock(step)) {
                add("somebody was refused for a deadlock that there wasn't: " + step, step);
            }
        }
        return violations;
    }

    /** Whose time was up has waited for so long. */
    private void checkPatience(Operation step) {
        Result.Shared answer = SharedHeap.answer(step);
        Pause then = SharedHeap.share(step).then();
        long patience = 0;
        if (answer != null && answer.token() == 0 && then instanceof Pause.Enter enter) {
            patience = enter.timeoutMillis();
        } else if (answer != null && !answer.signalled() && then instanceof Pause.Await await) {
            patience = await.timeoutMillis();
        }
        if (patience > 0
                && step.responded().millis() - step.invoked().millis() + history.earlyMillis() < patience - 1) {
            add("a wait has ended before its time: " + step, step);
        }
    }

    /** The same history, told as if monitors were locks with one condition each. A step is several operations then, of the same moments. */
    private History asLocks() {
        var operations = new ArrayList<Operation>();
        for (Operation step : heap.steps) {
            Action.Share share = SharedHeap.share(step);
            if (share.signal() != null) {
                var signal = new Action.Signal(
                        name(share.signal().object()), share.signal().token(), share.all());
                operations.add(as(step, signal, new Result.Done()));
            }
            for (Monitor monitor : share.releases()) {
                operations.add(as(step, new Action.Unlock(name(monitor.object()), monitor.token()), new Result.Done()));
            }
            Result.Shared answer = SharedHeap.answer(step);
            long token = answer == null ? 0 : answer.token();
            boolean signalled = answer != null && answer.signalled();
            if (share.then() instanceof Pause.Enter enter) {
                Result got = token == 0 ? new Result.Nothing() : new Result.Granted(token);
                operations.add(as(step, new Action.Lock(name(enter.object())), got));
            } else if (share.then() instanceof Pause.Await await) {
                Monitor monitor = await.monitor();
                Result got = token == 0 ? new Result.Nothing() : new Result.Woken(token, signalled);
                var wait = new Action.Await(name(monitor.object()), monitor.token(), await.timeoutMillis());
                operations.add(as(step, wait, got));
            }
        }
        return history.with(operations);
    }

    private static String name(int object) {
        return "o" + object;
    }

    private static Operation as(Operation step, Action action, Result whenDone) {
        Result result = SharedHeap.answer(step) == null ? step.result() : whenDone;
        return new Operation(
                step.number(), step.client(), step.session(), action, step.invoked(), step.responded(), result);
    }

    /** In the order of a monitor's tokens, changes grow, and whoever enters knows all that were made under earlier ones. */
    private void checkDeeds() {
        Map<Integer, List<Deed>> deeds = new TreeMap<>();
        for (Operation step : heap.steps) {
            Action.Share share = SharedHeap.share(step);
            long change = heap.changeOf(step);
            for (Monitor monitor : change == 0 ? List.<Monitor>of() : share.held()) {
                deeds.computeIfAbsent(monitor.object(), any -> new ArrayList<>())
                        .add(new Deed(monitor.token(), change, false, step));
            }
            Result.Shared answer = SharedHeap.answer(step);
            if (answer != null && answer.token() != 0) {
                int object = share.then() instanceof Pause.Await await
                        ? await.monitor().object()
                        : ((Pause.Enter) share.then()).object();
                deeds.computeIfAbsent(object, any -> new ArrayList<>())
                        .add(new Deed(answer.token(), answer.epoch(), true, step));
            }
        }
        deeds.values().forEach(this::checkDeeds);
    }

    private void checkDeeds(List<Deed> deeds) {
        deeds.sort(Comparator.comparingLong(Deed::token).thenComparingLong(Deed::change));
        Deed last = null; // under earlier tokens
        Deed latest = null;
        for (Deed deed : deeds) {
            if (latest != null && latest.token() < deed.token()) {
                last = latest;
            }
            if (last != null && last.change() > deed.change()) {
                add(
                        "something was done in a monitor that another one had by then: " + last.step() + ", after "
                                + deed.step(),
                        last.step(),
                        deed.step());
                return;
            }
            if (!deed.isEntry() && (latest == null || latest.change() < deed.change())) {
                latest = deed;
            }
        }
    }

    /** Whether there can have been a circle: of threads that can't go on without a monitor, each without one that the next one keeps. */
    private boolean isDeadlock(Operation refused) {
        Set<Integer> kept = kept(refused);
        Set<Integer> reached = new HashSet<>();
        reached.add(wanted(refused));
        boolean more = true;
        while (more) {
            more = false;
            for (Operation other : heap.steps) {
                if (waitsDuring(other, refused) && kept(other).stream().anyMatch(reached::contains)) {
                    more |= reached.add(wanted(other));
                }
            }
        }
        return reached.stream().anyMatch(kept::contains);
    }

    /** For the space, a thread whose session its client has lost waits on until that ends there, too. */
    private static boolean waitsDuring(Operation other, Operation refused) {
        boolean isRefused =
                other.result() instanceof Result.NotDone not && !not.reason().equals("LOST");
        boolean isOver = SharedHeap.answer(other) != null
                && other.responded().order() < refused.invoked().order();
        return other.number() != refused.number()
                && !isRefused
                && !isOver
                && wanted(other) != NONE
                && other.invoked().order() < refused.responded().order();
    }

    /** The object without whose monitor a thread can't go on; who waits for a signal there can't either. */
    private static int wanted(Operation step) {
        Pause then = SharedHeap.share(step).then();
        if (then instanceof Pause.Await await) {
            return await.monitor().object();
        }
        return then instanceof Pause.Enter enter && enter.isEndless() ? enter.object() : NONE;
    }

    /** The objects whose monitors a thread keeps while it waits. */
    private static Set<Integer> kept(Operation step) {
        Action.Share share = SharedHeap.share(step);
        return share.held().stream()
                .filter(monitor -> !share.releases().contains(monitor))
                .map(Monitor::object)
                .filter(object -> !(share.then() instanceof Pause.Await) || object != wanted(step))
                .collect(Collectors.toSet());
    }

    private void add(String explanation, Operation... operations) {
        violations.add(Violation.of(Violation.Kind.LOCK, explanation, operations));
    }
}
