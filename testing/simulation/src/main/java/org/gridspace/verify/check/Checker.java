package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Operation;

/**
 * Judges a history. Plain rules first, whose explanations are short; then the search for an order, part by part: keys that no
 * transaction and no batch joins are independent of one another.
 *
 * <p>The search is Wing and Gong's (1993) with Lowe's memory of the states seen (2017), and two more cuts: what changes nothing is put into
 * the order as soon as it fits, and what the clients don't know (unknown outcomes, ends of leases and sessions) is only tried when an
 * operation needs it.
 */
public final class Checker {
    /** How many states are looked at before a part counts as undecided. */
    public static final long STANDARD_LIMIT = 2_000_000;

    private static final int SHORT_SEARCHES = 16;

    private final long mostStates;

    /** A checker that gives up a part of a history after so many states. */
    public Checker(long mostStates) {
        this.mostStates = mostStates;
    }

    /** With the usual limit. */
    public Checker() {
        this(STANDARD_LIMIT);
    }

    /** Judges. */
    public Verdict judge(History history) {
        List<Violation> violations = new ArrayList<>(new EntryRules(history).violations());
        violations.addAll(new LockRules(history).violations());
        violations.addAll(new ConditionRules(history).violations());
        violations.addAll(new ScopeRules(history).violations());
        violations.addAll(new GarbageRules(history).violations());
        var heap = new SharedHeap(history);
        if (!heap.steps.isEmpty()) {
            violations.addAll(new HeapRules(history, heap).violations());
            violations.addAll(new MonitorRules(history, heap).violations());
        }
        if (history.operations().stream().anyMatch(Checker::isAboutChanges)) {
            var changes = new Changes(history);
            violations.addAll(new EventRules(history, changes).violations());
            violations.addAll(new ContentsRules(history, changes, new Settling(history)).violations());
        }
        int undecided = 0;
        long states = 0;
        for (Part part : Part.of(history)) {
            Search search = searched(part);
            Search.Result result = search.result();
            states += search.states();
            if (result == Search.Result.UNDECIDED) {
                undecided++;
            } else if (result == Search.Result.IMPOSSIBLE) {
                violations.add(search.violation());
            }
        }
        return new Verdict(violations, undecided, states);
    }

    /**
     * A search that has lost its way early would rarely find back: so there are several short ones, each of which tries some things in another order, before a long one.
     */
    private Search searched(Part part) {
        for (int attempt = 0; attempt < SHORT_SEARCHES; attempt++) {
            var search = new Search(part, mostStates / (2 * SHORT_SEARCHES), attempt);
            if (search.result() != Search.Result.UNDECIDED) {
                return search;
            }
        }
        return new Search(part, mostStates / 2, 0);
    }

    private static boolean isAboutChanges(Operation operation) {
        return operation.action() instanceof Action.Listen || operation.action() instanceof Action.Contents;
    }
}
