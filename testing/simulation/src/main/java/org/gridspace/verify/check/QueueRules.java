package org.gridspace.verify.check;

import static org.gridspace.verify.history.RecordedRequest.QueueStep.CLAIMS;
import static org.gridspace.verify.history.RecordedRequest.QueueStep.PERIOD_MILLIS;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.gridspace.verify.history.BrokenSession;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest.QueueStep;
import org.gridspace.verify.history.RecordedRequest.QueueStep.Kind;

/**
 * Checks conditional writes, the order within groups, limits and pauses. An entry exists from its write to its commit. A request
 * with an unknown outcome can take effect at any time after its invocation.
 *
 * <ul>
 *   <li>A key of {@code once} gives one entry. A write with {@code unless} is skipped only if a match can have existed,
 *       and is written only if none must have existed.
 *   <li>An entry is claimed only after the older ones of its group can have been committed, and no group stays blocked.
 *       The parallel group has no such order, but never more than its number of claims.
 *   <li>The claims in any span of time fit into the token bucket, and none falls into a pause.
 * </ul>
 */
final class QueueRules {
    private final History history;
    private final List<Operation> steps;

    /** The claims that have received an entry, in invocation order. */
    private final List<Operation> claims;

    private final Map<Long, Entry> entries = new TreeMap<>();
    private final List<Violation> violations = new ArrayList<>();

    /** A write that was not refused, with the claims that received its entry and the commits that may have removed it. */
    private record Entry(Operation write, List<Operation> claims, List<Operation> commits) {
        boolean isSkipped() {
            return write.result() instanceof OperationResult.Nothing;
        }

        boolean isWritten() {
            return write.result() instanceof OperationResult.Done || !claims.isEmpty();
        }

        boolean mayBeWrittenBy(Operation other) {
            return !isSkipped() && !other.precedes(write);
        }

        boolean mayBeGoneBy(Operation other) {
            return commits.stream().anyMatch(commit -> !other.precedes(commit));
        }

        boolean isGoneBefore(Operation other) {
            return commits.stream().anyMatch(commit -> commit.precedes(other));
        }

        boolean isParallel() {
            return step(write).group() == QueueStep.PARALLEL_GROUP;
        }

        /** Returns whether the entry's last claim was certainly open when another operation returned. */
        boolean isHeldAtEndOf(Operation other) {
            if (claims.isEmpty()) {
                return false;
            }
            Operation last = claims.get(claims.size() - 1);
            return claims.stream().allMatch(claim -> claim.equals(last) || claim.precedes(last))
                    && last.responded().order() <= other.responded().order()
                    && commits.stream()
                            .anyMatch(commit ->
                                    commit.result() instanceof OperationResult.Done && other.precedes(commit));
        }

        @Override
        public String toString() {
            return "entry #" + step(write).entry();
        }
    }

    QueueRules(History history) {
        this.history = history;
        steps = history.operations().stream()
                .filter(one -> one.action() instanceof QueueStep && !(one.result() instanceof OperationResult.NotDone))
                .toList();
        claims = steps.stream()
                .filter(one -> one.result() instanceof OperationResult.Found)
                .toList();
    }

    List<Violation> violations() {
        Stream.of(Kind.WRITE, Kind.ONCE, Kind.UNLESS)
                .flatMap(this::steps)
                .forEach(write ->
                        entries.put(step(write).entry(), new Entry(write, new ArrayList<>(), new ArrayList<>())));
        claims.forEach(this::checkClaim);
        for (Entry entry : entries.values()) {
            steps(Kind.COMMIT)
                    .filter(commit -> step(commit).entry() == step(entry.write).entry())
                    .forEach(entry.commits::add);
        }
        for (Entry entry : entries.values()) {
            List<Entry> others =
                    entries.values().stream().filter(one -> !one.equals(entry)).toList();
            if (step(entry.write).kind() == Kind.ONCE) {
                checkOnce(entry, others);
            }
            checkGroup(
                    entry,
                    others.stream()
                            .filter(one ->
                                    step(one.write).group() == step(entry.write).group())
                            .toList());
        }
        checkParallelGroup();
        checkLimit();
        steps(Kind.FINAL_CLAIM)
                .filter(claim -> claim.result() instanceof OperationResult.Nothing)
                .forEach(this::checkDrained);
        return violations;
    }

    private void checkClaim(Operation claim) {
        long id = ((OperationResult.Found) claim.result()).ids().get(0);
        Entry entry = entries.get(id);
        if (entry == null || !entry.mayBeWrittenBy(claim)) {
            add("entry #" + id + " was claimed although its write was skipped, refused or still to come", claim);
        } else {
            entry.claims.add(claim);
        }
        steps(Kind.PAUSE)
                .filter(pause -> lasts(pause, Kind.RESUME, claim))
                .findFirst()
                .ifPresent(pause -> add("entry #" + id + " was claimed while its class was paused", pause, claim));
    }

    /** Returns whether a setting has certainly held throughout a claim, because no request can have ended it. */
    private boolean lasts(Operation setting, Kind end, Operation claim) {
        return setting.precedes(claim) && steps(end).allMatch(one -> one.precedes(setting) || claim.precedes(one));
    }

    private void checkOnce(Entry entry, List<Entry> others) {
        List<Entry> rivals = others.stream()
                .filter(other -> step(other.write).key() == step(entry.write).key())
                .toList();
        if (entry.isSkipped() && rivals.stream().noneMatch(other -> other.mayBeWrittenBy(entry.write))) {
            add(entry + " was skipped although its key had not been written", entry.write);
        }
        rivals.stream()
                .filter(other -> entry.isWritten() && other.isWritten() && other.write.number() < entry.write.number())
                .findFirst()
                .ifPresent(other -> add(entry + " was written with the key of " + other, other.write, entry.write));
    }

    private void checkGroup(Entry entry, List<Entry> group) {
        if (step(entry.write).kind() == Kind.UNLESS
                && entry.isSkipped()
                && group.stream()
                        .noneMatch(other -> other.mayBeWrittenBy(entry.write) && !other.isGoneBefore(entry.write))) {
            add(entry + " was skipped although its group was empty", entry.write);
        }
        for (Entry other : group) {
            if (entry.isWritten() && other.isWritten()) {
                checkPair(entry, other);
            }
        }
    }

    /** Checks an entry against another one of its group. Both were written. */
    private void checkPair(Entry entry, Entry other) {
        boolean mayBeOlder = !other.write.precedes(entry.write);
        if (step(entry.write).kind() == Kind.UNLESS
                && !mayFollow(entry, other)
                && !(mayBeOlder && mayFollow(other, entry))) {
            add(entry + " was written although its group had " + other, other.write, entry.write);
        }
        for (Operation claim : entry.claims) {
            if (entry.isParallel() || other.mayBeGoneBy(claim)) {
                continue;
            }
            if (!mayBeOlder) {
                add(entry + " overtook " + other + " of its group", other.write, entry.write, claim);
            }
            other.claims.stream()
                    .filter(rival -> rival.number() < claim.number() && !entry.mayBeGoneBy(rival))
                    .findFirst()
                    .ifPresent(rival -> add(entry + " was claimed before " + other + " had ended", rival, claim));
        }
    }

    /** Returns whether the condition of an entry allows it to be written after another one of its group. */
    private static boolean mayFollow(Entry entry, Entry older) {
        return step(entry.write).kind() != Kind.UNLESS || older.mayBeGoneBy(entry.write);
    }

    private void checkParallelGroup() {
        for (Operation claim : claims) {
            List<Entry> held = entries.values().stream()
                    .filter(entry -> entry.isParallel() && entry.isHeldAtEndOf(claim))
                    .toList();
            if (held.size() > QueueStep.PARALLEL_CLAIMS) {
                add("one group had too many claims at a time: " + held, claim);
                return;
            }
        }
    }

    /** Checks that the claims within any span of time needed no more than a full bucket and what the span has added. */
    private void checkLimit() {
        List<Operation> limited = claims.stream()
                .filter(claim -> steps(Kind.LIMIT).anyMatch(limit -> lasts(limit, Kind.UNLIMIT, claim)))
                .toList();
        for (int first = 0; first < limited.size(); first++) {
            long endMillis = 0;
            for (int last = first; last < limited.size(); last++) {
                endMillis = Math.max(endMillis, limited.get(last).responded().millis());
                long span = endMillis - limited.get(first).invoked().millis();
                int count = last - first + 1;
                if (count > CLAIMS + CLAIMS * (span + 1 + history.earlyMillis()) / PERIOD_MILLIS) {
                    add(
                            count + " entries were claimed within " + span + " ms, but the limit is " + CLAIMS + " per "
                                    + PERIOD_MILLIS + " ms",
                            limited.get(first),
                            limited.get(last));
                    return;
                }
            }
        }
    }

    /** Checks that no entry is lost or stuck, unless the claim of a lost session can still block its group. */
    private void checkDrained(Operation last) {
        boolean mayBeBlocked = steps(Kind.CLAIM).anyMatch(claim -> {
            BrokenSession end = history.brokenSessions().get(claim.session());
            return end != null && end.goneByMillis() > last.invoked().millis();
        });
        entries.values().stream()
                .filter(entry -> !mayBeBlocked && entry.isWritten() && entry.commits.isEmpty())
                .findFirst()
                .ifPresent(entry -> add(entry + " was never committed and cannot be claimed", entry.write, last));
    }

    private Stream<Operation> steps(Kind kind) {
        return steps.stream().filter(one -> step(one).kind() == kind);
    }

    private static QueueStep step(Operation operation) {
        return (QueueStep) operation.action();
    }

    private void add(String explanation, Operation... operations) {
        violations.add(Violation.of(Violation.Kind.QUEUES, explanation, operations));
    }
}
