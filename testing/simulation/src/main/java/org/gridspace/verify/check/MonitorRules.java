package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.gridspace.verify.history.HeapStepWait;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.MonitorOwnership;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;

/**
 * Checks the monitors of shared objects. All rules for locks apply. In addition, changes made inside a monitor must
 * precede those of later owners and must be visible to them on entry, and a request may be refused with a deadlock
 * error only if there is a deadlock.
 */
final class MonitorRules {
    private static final int NONE = -1;

    private final History history;
    private final SharedHeapHistory heap;
    private final List<Violation> violations = new ArrayList<>();

    /**
     * A change made inside a monitor, or an entry into a monitor together with the last change that the entering
     * process knew.
     */
    private record MonitorAccess(long token, long change, boolean isEntry, Operation step) {}

    MonitorRules(History history, SharedHeapHistory heap) {
        this.history = history;
        this.heap = heap;
    }

    List<Violation> violations() {
        History locks = asLocks();
        violations.addAll(new LockRules(locks).violations());
        violations.addAll(new ConditionRules(locks).violations());
        checkAccessOrder();
        for (Operation step : heap.steps) {
            checkTimeout(step);
            if (step.result() instanceof OperationResult.NotDone refused
                    && refused.reason().equals("DEADLOCK")
                    && !isDeadlock(step)) {
                add("a step was refused with a deadlock error although there was no deadlock: " + step, step);
            }
        }
        return violations;
    }

    /** Checks that a step that timed out waited for its full timeout. */
    private void checkTimeout(Operation step) {
        OperationResult.Shared answer = SharedHeapHistory.replyOf(step);
        HeapStepWait then = SharedHeapHistory.share(step).then();
        long timeoutMillis = 0;
        if (answer != null && answer.token() == 0 && then instanceof HeapStepWait.Enter enter) {
            timeoutMillis = enter.timeoutMillis();
        } else if (answer != null && !answer.signalled() && then instanceof HeapStepWait.Await await) {
            timeoutMillis = await.timeoutMillis();
        }
        if (timeoutMillis > 0
                && step.responded().millis() - step.invoked().millis() + history.earlyMillis() < timeoutMillis - 1) {
            add("a wait timed out too early: " + step, step);
        }
    }

    /**
     * Converts the history into one in which each monitor is a lock with one condition. A step can become several
     * operations with the same invocation and response times.
     */
    private History asLocks() {
        var operations = new ArrayList<Operation>();
        for (Operation step : heap.steps) {
            RecordedRequest.Share share = SharedHeapHistory.share(step);
            if (share.signal() != null) {
                var signal = new RecordedRequest.Signal(
                        name(share.signal().object()), share.signal().token(), share.all());
                operations.add(as(step, signal, new OperationResult.Done()));
            }
            for (MonitorOwnership monitor : share.releases()) {
                operations.add(as(
                        step,
                        new RecordedRequest.Unlock(name(monitor.object()), monitor.token()),
                        new OperationResult.Done()));
            }
            OperationResult.Shared answer = SharedHeapHistory.replyOf(step);
            long token = answer == null ? 0 : answer.token();
            boolean signalled = answer != null && answer.signalled();
            if (share.then() instanceof HeapStepWait.Enter enter) {
                OperationResult got = token == 0 ? new OperationResult.Nothing() : new OperationResult.Granted(token);
                operations.add(as(step, new RecordedRequest.Lock(name(enter.object())), got));
            } else if (share.then() instanceof HeapStepWait.Await await) {
                MonitorOwnership monitor = await.monitor();
                OperationResult got =
                        token == 0 ? new OperationResult.Nothing() : new OperationResult.Woken(token, signalled);
                var wait = new RecordedRequest.Await(name(monitor.object()), monitor.token(), await.timeoutMillis());
                operations.add(as(step, wait, got));
            }
        }
        return history.with(operations);
    }

    private static String name(int object) {
        return "o" + object;
    }

    private static Operation as(Operation step, RecordedRequest action, OperationResult whenDone) {
        OperationResult result = SharedHeapHistory.replyOf(step) == null ? step.result() : whenDone;
        return new Operation(
                step.number(), step.client(), step.session(), action, step.invoked(), step.responded(), result);
    }

    /**
     * Checks that change numbers increase with a monitor's fencing tokens, and that a thread that enters knows all
     * changes made under earlier tokens.
     */
    private void checkAccessOrder() {
        Map<Integer, List<MonitorAccess>> accesses = new TreeMap<>();
        for (Operation step : heap.steps) {
            RecordedRequest.Share share = SharedHeapHistory.share(step);
            long change = heap.changeOf(step);
            for (MonitorOwnership monitor : change == 0 ? List.<MonitorOwnership>of() : share.held()) {
                accesses.computeIfAbsent(monitor.object(), any -> new ArrayList<>())
                        .add(new MonitorAccess(monitor.token(), change, false, step));
            }
            OperationResult.Shared answer = SharedHeapHistory.replyOf(step);
            if (answer != null && answer.token() != 0) {
                int object = share.then() instanceof HeapStepWait.Await await
                        ? await.monitor().object()
                        : ((HeapStepWait.Enter) share.then()).object();
                accesses.computeIfAbsent(object, any -> new ArrayList<>())
                        .add(new MonitorAccess(answer.token(), answer.epoch(), true, step));
            }
        }
        accesses.values().forEach(this::checkAccessOrder);
    }

    private void checkAccessOrder(List<MonitorAccess> accesses) {
        accesses.sort(Comparator.comparingLong(MonitorAccess::token).thenComparingLong(MonitorAccess::change));
        MonitorAccess last = null; // last change under an earlier token
        MonitorAccess latest = null;
        for (MonitorAccess access : accesses) {
            if (latest != null && latest.token() < access.token()) {
                last = latest;
            }
            if (last != null && last.change() > access.change()) {
                add(
                        "a change was made inside a monitor after another thread had entered it: " + last.step()
                                + ", after " + access.step(),
                        last.step(),
                        access.step());
                return;
            }
            if (!access.isEntry() && (latest == null || latest.change() < access.change())) {
                latest = access;
            }
        }
    }

    /**
     * Returns whether there can have been a cycle of threads in which each waits for a monitor that the next one owns.
     */
    private boolean isDeadlock(Operation refused) {
        Set<Integer> retainedMonitors = retainedMonitors(refused);
        Set<Integer> reached = new HashSet<>();
        reached.add(wanted(refused));
        boolean more = true;
        while (more) {
            more = false;
            for (Operation other : heap.steps) {
                if (waitsDuring(other, refused)
                        && retainedMonitors(other).stream().anyMatch(reached::contains)) {
                    more |= reached.add(wanted(other));
                }
            }
        }
        return reached.stream().anyMatch(retainedMonitors::contains);
    }

    /**
     * Returns whether another step may have been waiting during the refused one. If a client loses its session, the
     * space treats its thread as waiting until the session also ends on the server.
     */
    private static boolean waitsDuring(Operation other, Operation refused) {
        boolean isRefused = other.result() instanceof OperationResult.NotDone not
                && !not.reason().equals("LOST");
        boolean isOver = SharedHeapHistory.replyOf(other) != null
                && other.responded().order() < refused.invoked().order();
        return other.number() != refused.number()
                && !isRefused
                && !isOver
                && wanted(other) != NONE
                && other.invoked().order() < refused.responded().order();
    }

    /**
     * Returns the object whose monitor a step needs in order to continue, or {@code NONE}. A step that waits for a
     * signal also needs the monitor.
     */
    private static int wanted(Operation step) {
        HeapStepWait then = SharedHeapHistory.share(step).then();
        if (then instanceof HeapStepWait.Await await) {
            return await.monitor().object();
        }
        return then instanceof HeapStepWait.Enter enter && enter.isEndless() ? enter.object() : NONE;
    }

    /** Returns the objects whose monitors a thread continues to own while the step waits. */
    private static Set<Integer> retainedMonitors(Operation step) {
        RecordedRequest.Share share = SharedHeapHistory.share(step);
        return share.held().stream()
                .filter(monitor -> !share.releases().contains(monitor))
                .map(MonitorOwnership::object)
                .filter(object -> !(share.then() instanceof HeapStepWait.Await) || object != wanted(step))
                .collect(Collectors.toSet());
    }

    private void add(String explanation, Operation... operations) {
        violations.add(Violation.of(Violation.Kind.LOCK, explanation, operations));
    }
}
