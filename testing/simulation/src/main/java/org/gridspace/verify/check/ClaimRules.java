package org.gridspace.verify.check;

import static org.gridspace.verify.history.RecordedRequest.ClaimStep.ATTEMPTS;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.verify.history.BrokenSession;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest.ClaimStep;
import org.gridspace.verify.history.RecordedRequest.ClaimStep.Kind;

/**
 * Checks the attempts, due times, deaths and results of claimed entries, one entry at a time. A revival resets an
 * entry, so two of its states are compared only if no revival can have happened between them.
 *
 * <ul>
 *   <li>An entry ends with exactly one result or is dead, unless it is still delayed or claimed.
 *   <li>Its attempts rise only with a failure or with a session that can have expired, fall only with a revival, and
 *       never exceed the limit.
 *   <li>No claim receives it before the delay of its write or retry has passed.
 *   <li>Until a dead entry is revived, no claim receives it, and every listing has it with the same reason and attempts.
 * </ul>
 */
final class ClaimRules {
    private final History history;
    private final Map<Long, Entry> entries = new TreeMap<>();
    private final List<Operation> listings = new ArrayList<>();
    private final List<Operation> inventories = new ArrayList<>();

    /** Claims whose outcome is unknown. Each may hold any one entry until its session ends. */
    private final List<Operation> unknownClaims = new ArrayList<>();

    /** The numbers of the claims whose end the space has confirmed. */
    private final Set<Long> decided = new HashSet<>();

    private final List<Violation> violations = new ArrayList<>();

    /** The state in which a successful operation found or left an entry. The reason is empty unless it is dead. */
    private record State(Operation operation, int failures, String reason) {
        boolean isDead() {
            return !reason.isEmpty();
        }
    }

    /** An entry's known states, and the requests that name it and may have taken effect. */
    private record Entry(long id, List<State> states, List<Operation> requests) {
        Stream<Operation> requests(Kind kind) {
            return requests.stream().filter(request -> step(request).kind() == kind);
        }
    }

    ClaimRules(History history) {
        this.history = history;
        for (Operation operation : history.operations()) {
            if (operation.action() instanceof ClaimStep step
                    && !(operation.result() instanceof OperationResult.NotDone)) {
                collect(operation, step);
            }
        }
    }

    private void collect(Operation operation, ClaimStep step) {
        if (step.entry() != 0 && !(operation.result() instanceof OperationResult.Nothing)) {
            entry(step.entry()).requests.add(operation);
        }
        if (!operation.isKnown()) {
            if (step.kind() == Kind.CLAIM) {
                unknownClaims.add(operation);
            }
            return;
        }
        if (operation.result() instanceof OperationResult.Attempted found) {
            found.entries()
                    .forEach(one -> entry(one.id()).states.add(new State(operation, one.failures(), one.reason())));
        }
        if (step.attempt() > 0) {
            decided.add(step.claim());
        }
        switch (step.kind()) {
            case WRITE, RETRY, REJECT -> {
                boolean isDead = step.kind() == Kind.REJECT || step.attempt() >= ATTEMPTS;
                entry(step.entry()).states.add(new State(operation, step.attempt(), isDead ? step.reason() : ""));
            }
            case DEAD -> listings.add(operation);
            case RESULTS -> inventories.add(operation);
            default -> {}
        }
    }

    private Entry entry(long id) {
        return entries.computeIfAbsent(id, any -> new Entry(id, new ArrayList<>(), new ArrayList<>()));
    }

    List<Violation> violations() {
        for (Entry entry : entries.values()) {
            checkCommits(entry);
            for (State state : entry.states) {
                checkCauses(entry, state);
                for (State other : entry.states) {
                    if (!mayBeRevived(entry, state.operation, other.operation)) {
                        checkPair(entry, state, other);
                    }
                }
                if (state.isDead()) {
                    checkListed(entry, state.operation);
                }
            }
        }
        inventories.forEach(this::checkInventory);
        return violations;
    }

    private void checkCommits(Entry entry) {
        List<Operation> commits =
                entry.requests(Kind.COMMIT).filter(Operation::isKnown).toList();
        if (commits.size() > 1) {
            add(entry, "was committed twice", commits.get(0), commits.get(1));
        }
        for (Operation commit : commits) {
            entry.states.stream()
                    .filter(state -> commit.precedes(state.operation))
                    .findFirst()
                    .ifPresent(state -> add(entry, "was found after its commit", commit, state.operation));
        }
    }

    /** Checks that a state that a client found follows from a write and from failed attempts. */
    private void checkCauses(Entry entry, State state) {
        Operation finder = state.operation;
        if (!(finder.result() instanceof OperationResult.Attempted)) {
            return;
        }
        Set<Integer> failed = new HashSet<>();
        entry.requests.stream()
                .filter(one -> step(one).kind() == Kind.RETRY || step(one).kind() == Kind.REJECT)
                .filter(failure -> mayCount(entry, failure, finder))
                .forEach(failure -> failed.add(step(failure).attempt()));
        openClaims(entry)
                .filter(claim -> mayHaveExpired(entry, claim.operation, finder))
                .forEach(claim -> failed.add(claim.failures + 1));
        long unexplained = IntStream.rangeClosed(1, state.failures)
                .filter(attempt -> !failed.contains(attempt))
                .count();
        long unknown = unknownClaims.stream()
                .filter(claim -> mayHaveExpired(entry, claim, finder))
                .count();
        if (entry.requests(Kind.WRITE).allMatch(write -> finder.precedes(write))) {
            add(entry, "was found although it had not been written", finder);
        } else if (state.failures >= (state.isDead() ? ATTEMPTS + 1 : ATTEMPTS)) {
            add(entry, "had more than its " + ATTEMPTS + " attempts", finder);
        } else if (unexplained > unknown) {
            add(entry, "lost an attempt without a failure or an expired session", finder);
        } else if (step(finder).kind() == Kind.DEAD && !state.isDead()) {
            add(entry, "is dead without a reason", finder);
        } else if (state.isDead()
                && state.failures < ATTEMPTS
                && entry.requests(Kind.REJECT).noneMatch(reject -> mayCount(entry, reject, finder))) {
            add(entry, "died with attempts left, although it was not rejected", finder);
        }
    }

    /** Compares two states between which the entry was not revived. */
    private void checkPair(Entry entry, State first, State second) {
        Operation one = first.operation;
        Operation other = second.operation;
        // A claim that waits can start before the operation that makes its entry available.
        boolean isLaterClaim = step(other).kind() == Kind.CLAIM && second.failures >= first.failures;
        long delay = step(one).delayMillis();
        if (first.isDead() && step(other).kind() == Kind.CLAIM && (isLaterClaim || one.precedes(other))) {
            add(entry, "was dead, and was claimed without being revived", one, other);
        } else if (one.precedes(other) && second.failures < first.failures) {
            add(entry, "went back from " + first.failures + " to " + second.failures + " failed attempts", one, other);
        } else if (isLaterClaim
                && delay > 0
                && other.responded().millis() + history.earlyMillis()
                        < one.invoked().millis() + delay) {
            add(entry, "was claimed before its delay of " + delay + " ms had passed", one, other);
        } else if (first.isDead()
                && second.isDead()
                && one.number() < other.number()
                && !(first.reason.equals(second.reason) && first.failures == second.failures)) {
            add(entry, "changed its reason or its attempts while it was dead", one, other);
        }
    }

    private void checkListed(Entry entry, Operation death) {
        listings.stream()
                .filter(listing -> death.precedes(listing) && !mayBeRevived(entry, death, listing))
                .filter(listing -> !isListed(entry, listing))
                .findFirst()
                .ifPresent(listing -> add(entry, "was dead, and vanished without being revived", death, listing));
    }

    /** Checks that each entry ends with exactly one result or is dead, unless it can still be delayed or claimed. */
    private void checkInventory(Operation inventory) {
        Map<Long, Integer> results = new HashMap<>();
        if (inventory.result() instanceof OperationResult.Found found) {
            found.ids().forEach(id -> results.merge(entry(id).id, 1, Integer::sum));
        }
        Operation listing = listings.get(listings.size() - 1);
        long hidden = unknownClaims.stream()
                .filter(claim -> mayOutlast(claim, inventory))
                .count();
        for (Entry entry : entries.values()) {
            int count = results.getOrDefault(entry.id, 0);
            int ends = count + (isListed(entry, listing) ? 1 : 0);
            if (ends > 1) {
                add(entry, "has two results, or has a result and is dead", listing, inventory);
            } else if (count > entry.requests(Kind.COMMIT).count()) {
                add(entry, "has a result without a commit", inventory);
            } else if (count == 0 && entry.requests(Kind.COMMIT).anyMatch(Operation::isKnown)) {
                add(entry, "was committed, but its result is lost", inventory);
            } else if (ends == 0 && !entry.states.isEmpty() && !mayBeAbsent(entry, inventory) && --hidden < 0) {
                add(entry, "is lost: it has no result, is not dead and cannot be claimed", inventory);
            }
        }
    }

    private boolean mayBeAbsent(Entry entry, Operation inventory) {
        return openClaims(entry).anyMatch(claim -> mayOutlast(claim.operation, inventory))
                || entry.requests.stream()
                        .anyMatch(request ->
                                request.invoked().millis() + step(request).delayMillis()
                                        > inventory.invoked().millis());
    }

    /** Returns the entry's claims that may have lasted until the end of their session. */
    private Stream<State> openClaims(Entry entry) {
        return entry.states.stream()
                .filter(state -> step(state.operation).kind() == Kind.CLAIM
                        && !decided.contains(step(state.operation).claim()));
    }

    private boolean mayOutlast(Operation claim, Operation inventory) {
        BrokenSession end = history.brokenSessions().get(claim.session());
        return end != null && end.goneByMillis() > inventory.invoked().millis();
    }

    private boolean mayHaveExpired(Entry entry, Operation claim, Operation finder) {
        return history.brokenSessions().containsKey(claim.session()) && mayCount(entry, claim, finder);
    }

    /** Returns whether a cause can have happened before the finder, and after the latest revival that preceded it. */
    private static boolean mayCount(Entry entry, Operation cause, Operation finder) {
        return !cause.equals(finder)
                && !finder.precedes(cause)
                && entry.requests(Kind.REVIVE).noneMatch(revive -> cause.precedes(revive) && revive.precedes(finder));
    }

    /** Returns whether the entry can have been revived between two operations, in either order. */
    private static boolean mayBeRevived(Entry entry, Operation one, Operation other) {
        return entry.requests(Kind.REVIVE)
                .anyMatch(revive -> !(revive.precedes(one) && revive.precedes(other))
                        && !(one.precedes(revive) && other.precedes(revive)));
    }

    private static boolean isListed(Entry entry, Operation listing) {
        return entry.states.stream().anyMatch(state -> state.operation.number() == listing.number());
    }

    private static ClaimStep step(Operation operation) {
        return (ClaimStep) operation.action();
    }

    private void add(Entry entry, String problem, Operation... operations) {
        List<Integer> numbers = Stream.of(operations).map(Operation::number).toList();
        violations.add(new Violation(
                Violation.Kind.CLAIMS, "entry #" + entry.id + " " + problem + "; see operations " + numbers, numbers));
    }
}
