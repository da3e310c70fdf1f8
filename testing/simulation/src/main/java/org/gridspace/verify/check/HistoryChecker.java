package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.RecordedRequest;

/**
 * Checks a recorded history of client operations for violations of the space's guarantees. Simple rules run first,
 * because their violations are easy to explain. A linearizability search follows for each partition of the history;
 * entry keys are independent of each other unless a transaction or batch uses them together.
 *
 * <p>The search is the algorithm of Wing and Gong (1993) with Lowe's cache of visited states (2017) and two further
 * optimizations. An operation that changes nothing is linearized as soon as its result is valid in the current state.
 * Events that clients cannot observe (unknown outcomes, expiry of leases and sessions) are tried only when an operation
 * needs them.
 */
public final class HistoryChecker {
    /** Default number of states that the search visits before it reports a partition as undecided. */
    public static final long DEFAULT_MAX_STATES = 2_000_000;

    private static final int SHORT_SEARCHES = 16;

    private final long maxStates;

    /** Creates a checker that gives up on a partition after visiting the given number of states. */
    public HistoryChecker(long maxStates) {
        this.maxStates = maxStates;
    }

    /** Creates a checker with the default state limit. */
    public HistoryChecker() {
        this(DEFAULT_MAX_STATES);
    }

    /** Checks a history and returns the violations found. */
    public CheckResult check(History history) {
        List<Violation> violations = new ArrayList<>(new EntryRules(history).violations());
        violations.addAll(new LockRules(history).violations());
        violations.addAll(new ConditionRules(history).violations());
        violations.addAll(new ScopedSessionRules(history).violations());
        violations.addAll(new GarbageCollectionRules(history).violations());
        violations.addAll(new ClaimRules(history).violations());
        violations.addAll(new QueueRules(history).violations());
        var heap = new SharedHeapHistory(history);
        if (!heap.steps.isEmpty()) {
            violations.addAll(new SharedHeapRules(history, heap).violations());
            violations.addAll(new MonitorRules(history, heap).violations());
        }
        if (history.operations().stream().anyMatch(HistoryChecker::needsVisibilityChanges)) {
            var changes = new EntryVisibilityHistory(history);
            violations.addAll(new EventRules(history, changes).violations());
            violations.addAll(new MatchSetRules(history, changes, new FinalityAnalysis(history)).violations());
        }
        int undecided = 0;
        long states = 0;
        for (HistoryPartition partition : HistoryPartition.of(history)) {
            LinearizationSearch search = searchPartition(partition);
            LinearizationSearch.Result result = search.result();
            states += search.states();
            if (result == LinearizationSearch.Result.UNDECIDED) {
                undecided++;
            } else if (result == LinearizationSearch.Result.IMPOSSIBLE) {
                violations.add(search.violation());
            }
        }
        return new CheckResult(violations, undecided, states);
    }

    /**
     * Runs several short searches, each with a slightly different order of choices, and then a long one. A single
     * search rarely recovers from a wrong early choice.
     */
    private LinearizationSearch searchPartition(HistoryPartition partition) {
        for (int attempt = 0; attempt < SHORT_SEARCHES; attempt++) {
            var search = new LinearizationSearch(partition, maxStates / (2 * SHORT_SEARCHES), attempt);
            if (search.result() != LinearizationSearch.Result.UNDECIDED) {
                return search;
            }
        }
        return new LinearizationSearch(partition, maxStates / 2, 0);
    }

    private static boolean needsVisibilityChanges(Operation operation) {
        return operation.action() instanceof RecordedRequest.Listen
                || operation.action() instanceof RecordedRequest.Contents;
    }
}
