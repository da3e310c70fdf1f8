package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.verify.history.BrokenSession;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;

/**
 * Checks waits and signals on lock conditions. A waiter must own the lock when it returns, and may be woken only by a
 * signal that was sent after it started to wait. A signal must wake a waiter if there is one. A lock has one owner at a
 * time, so its fencing tokens order these operations.
 */
final class ConditionRules {
    private final History history;
    private final List<Violation> violations = new ArrayList<>();

    /** The waits and signals of one lock. */
    private static final class LockActivity {
        final List<Operation> waits = new ArrayList<>();
        final List<Operation> signals = new ArrayList<>();
        /** The time at which each owner started to release the lock, by fencing token. */
        final Map<Long, Long> releaseMillis = new HashMap<>();
    }

    ConditionRules(History history) {
        this.history = history;
    }

    List<Violation> violations() {
        Map<String, LockActivity> activities = new HashMap<>();
        for (Operation operation : history.operations()) {
            if (operation.result() instanceof OperationResult.NotDone) {
                continue;
            } else if (operation.action() instanceof RecordedRequest.Await await) {
                activities
                        .computeIfAbsent(await.name(), any -> new LockActivity())
                        .waits
                        .add(operation);
            } else if (operation.action() instanceof RecordedRequest.Signal signal) {
                activities
                        .computeIfAbsent(signal.name(), any -> new LockActivity())
                        .signals
                        .add(operation);
            } else if (operation.action() instanceof RecordedRequest.Unlock unlock) {
                activities
                        .computeIfAbsent(unlock.name(), any -> new LockActivity())
                        .releaseMillis
                        .putIfAbsent(unlock.token(), operation.invoked().millis());
            }
        }
        activities.values().forEach(this::check);
        return violations;
    }

    private void check(LockActivity activity) {
        for (Operation wait : activity.waits) {
            if (wait.result() instanceof OperationResult.Nothing) {
                add("a wait returned without the lock: " + wait, wait);
            } else if (wait.result() instanceof OperationResult.Woken woken) {
                if (woken.signalled()) {
                    checkWakeupHasSignal(wait, woken, activity);
                } else {
                    checkMissedSignals(wait, activity);
                }
            }
        }
    }

    private static RecordedRequest.Await await(Operation wait) {
        return (RecordedRequest.Await) wait.action();
    }

    private static RecordedRequest.Signal signal(Operation signal) {
        return (RecordedRequest.Signal) signal.action();
    }

    /**
     * Checks that a signal was sent while the woken thread was waiting. An earlier signal also counts if another waiter
     * may have failed before it got the lock, because that waiter's signal is passed on.
     */
    private void checkWakeupHasSignal(Operation wait, OperationResult.Woken woken, LockActivity activity) {
        boolean inherits = activity.waits.stream().anyMatch(one -> !one.isKnown());
        long since = inherits ? 0 : await(wait).token();
        if (activity.signals.stream()
                .noneMatch(one -> signal(one).token() > since && signal(one).token() < woken.token())) {
            add("a waiter was woken although no signal was sent: " + wait, wait);
        }
    }

    /**
     * Checks that each signal sent during a wait that timed out can have woken another waiter. Waiters whose session
     * ended before they could get the lock do not count.
     */
    private void checkMissedSignals(Operation wait, LockActivity activity) {
        long until = wait.invoked().millis() + await(wait).timeoutMillis() - history.earlyMillis();
        List<Operation> missed = activity.signals.stream()
                .filter(one -> one.isKnown()
                        && signal(one).token() > await(wait).token()
                        && one.responded().millis() < until)
                .toList();
        if (missed.isEmpty()) {
            return;
        }
        long last = missed.stream().mapToLong(one -> signal(one).token()).max().getAsLong();
        long first = missed.stream().mapToLong(one -> signal(one).token()).min().getAsLong();
        long free = missed.stream()
                .mapToLong(
                        one -> activity.releaseMillis.getOrDefault(signal(one).token(), 0L))
                .min()
                .getAsLong();
        long others = activity.waits.stream()
                .filter(one -> one != wait
                        && !isGone(one, free)
                        && await(one).token() < last
                        && !(one.result() instanceof OperationResult.Woken woken
                                && (!woken.signalled() || woken.token() < first)))
                .count();
        if (missed.size() > others
                || missed.stream().anyMatch(one -> signal(one).all())) {
            add("a signal did not wake any waiter: " + missed.get(0) + ", and " + wait, missed.get(0), wait);
        }
    }

    private boolean isGone(Operation wait, long byMillis) {
        BrokenSession end = history.brokenSessions().get(wait.session());
        return !wait.isKnown() && end != null && end.goneByMillis() <= byMillis;
    }

    private void add(String explanation, Operation... operations) {
        List<Integer> numbers = new ArrayList<>();
        for (Operation operation : operations) {
            numbers.add(operation.number());
        }
        violations.add(new Violation(Violation.Kind.LOCK, explanation, numbers));
    }
}
