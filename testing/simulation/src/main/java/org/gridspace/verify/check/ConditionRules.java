package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.Result;
import org.gridspace.verify.history.SessionEnd;

/**
 * What must hold of those who wait for a signal: they come back with the lock, woken only if somebody has given a signal since, and a signal wakes one of
 * them if there is any. Since a lock has one holder at a time, its tokens say what came before what.
 */
final class ConditionRules {
    private final History history;
    private final List<Violation> violations = new ArrayList<>();

    /** A lock's waits and signals. */
    private static final class Line {
        final List<Operation> waits = new ArrayList<>();
        final List<Operation> signals = new ArrayList<>();
        /** When whoever had the lock under a token began to give it up. */
        final Map<Long, Long> givenUp = new HashMap<>();
    }

    ConditionRules(History history) {
        this.history = history;
    }

    List<Violation> violations() {
        Map<String, Line> lines = new HashMap<>();
        for (Operation operation : history.operations()) {
            if (operation.result() instanceof Result.NotDone) {
                continue;
            } else if (operation.action() instanceof Action.Await await) {
                lines.computeIfAbsent(await.name(), any -> new Line()).waits.add(operation);
            } else if (operation.action() instanceof Action.Signal signal) {
                lines.computeIfAbsent(signal.name(), any -> new Line()).signals.add(operation);
            } else if (operation.action() instanceof Action.Unlock unlock) {
                lines.computeIfAbsent(unlock.name(), any -> new Line())
                        .givenUp
                        .putIfAbsent(unlock.token(), operation.invoked().millis());
            }
        }
        lines.values().forEach(this::check);
        return violations;
    }

    private void check(Line line) {
        for (Operation wait : line.waits) {
            if (wait.result() instanceof Result.Nothing) {
                add("somebody came back from waiting without the lock: " + wait, wait);
            } else if (wait.result() instanceof Result.Woken woken) {
                if (woken.signalled()) {
                    checkReason(wait, woken, line);
                } else {
                    checkMissed(wait, line);
                }
            }
        }
    }

    private static Action.Await await(Operation wait) {
        return (Action.Await) wait.action();
    }

    private static Action.Signal signal(Operation signal) {
        return (Action.Signal) signal.action();
    }

    /** Whoever is woken was waiting when a signal was given; or somebody else was, and was gone before he had the lock. */
    private void checkReason(Operation wait, Result.Woken woken, Line line) {
        boolean inherits = line.waits.stream().anyMatch(one -> !one.isKnown());
        long since = inherits ? 0 : await(wait).token();
        if (line.signals.stream()
                .noneMatch(one -> signal(one).token() > since && signal(one).token() < woken.token())) {
            add("somebody was woken, and nobody had given a signal: " + wait, wait);
        }
    }

    /**
     * Of the signals that were given while somebody waited, and didn't wake him, each has woken somebody else: not one whose session had ended before he could have
     * the lock.
     */
    private void checkMissed(Operation wait, Line line) {
        long until = wait.invoked().millis() + await(wait).timeoutMillis() - history.earlyMillis();
        List<Operation> missed = line.signals.stream()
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
                .mapToLong(one -> line.givenUp.getOrDefault(signal(one).token(), 0L))
                .min()
                .getAsLong();
        long others = line.waits.stream()
                .filter(one -> one != wait
                        && !isGone(one, free)
                        && await(one).token() < last
                        && !(one.result() instanceof Result.Woken woken
                                && (!woken.signalled() || woken.token() < first)))
                .count();
        if (missed.size() > others
                || missed.stream().anyMatch(one -> signal(one).all())) {
            add("a signal has woken nobody: " + missed.get(0) + ", and " + wait, missed.get(0), wait);
        }
    }

    private boolean isGone(Operation wait, long byMillis) {
        SessionEnd end = history.brokenSessions().get(wait.session());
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
