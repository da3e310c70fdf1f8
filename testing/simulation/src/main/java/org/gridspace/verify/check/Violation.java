package org.gridspace.verify.check;

import java.util.Arrays;
import java.util.List;
import org.gridspace.verify.history.Operation;

/**
 * A breach of one of the space's guarantees, found in a history.
 *
 * @param kind the guarantee that is violated
 * @param explanation what happened, in a sentence or two
 * @param operations the numbers of the operations that show the violation
 */
public record Violation(Kind kind, String explanation, List<Integer> operations) {
    /** The guarantees that are checked. */
    public enum Kind {
        /** An entry is taken at most once, and no entry is lost or appears without being written. */
        CONSERVATION("conservation"),
        /** Each operation takes effect atomically between its invocation and its response. */
        LINEARIZABILITY("linearizability"),
        /** A lock has one owner at a time, and writes with an outdated fencing token are refused. */
        LOCK("lock exclusion"),
        /** Events report the changes that happen, each exactly once. */
        EVENTS("events"),
        /** A session opened for a task accesses only the entries of that task's job, and ends with the task. */
        SCOPE("scope"),
        /** A process's view of shared objects equals their state after a single change. */
        HEAP("shared objects"),
        /** Unreachable shared objects are collected, and reachable ones are not. */
        GARBAGE("garbage"),
        /** A claimed entry keeps its attempts and its due time, and ends with exactly one result or as a dead entry. */
        CLAIMS("claims"),
        /** Conditions of writes hold, a group's entries are claimed in order, and claims respect limits and pauses. */
        QUEUES("queues"),
        /** A consumer runs a handler only within a claim, and ends the claim as the handler has decided. */
        HANDLERS("handlers"),
        /** Once the faults have ended, consumers finish all entries in time, and schedules go on. */
        PROGRESS("progress"),
        /** The cost of a command does not depend on the entries of other classes. */
        WORK("work per command"),
        /** The product does not throw unexpected exceptions or stop serving clients. */
        FAILURE("failure");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        /** Returns the name that is shown to users. */
        public String title() {
            return title;
        }
    }

    /** Creates a violation that refers to the given operations, in that order. */
    static Violation of(Kind kind, String explanation, Operation... operations) {
        return new Violation(
                kind,
                explanation,
                Arrays.stream(operations).map(Operation::number).toList());
    }

    /** Copies the list. */
    public Violation {
        operations = List.copyOf(operations);
    }
}
