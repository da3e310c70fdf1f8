package org.gridspace.verify.check;

import java.util.Arrays;
import java.util.List;
import org.gridspace.verify.history.Operation;

/**
 * Something that no right space does.
 *
 * @param kind which promise is broken
 * @param explanation what happened, in a sentence or two
 * @param operations the numbers of the operations that show it
 */
public record Violation(Kind kind, String explanation, List<Integer> operations) {
    /** The promises. */
    public enum Kind {
        /** An entry is taken once, and none is lost or made up. */
        CONSERVATION("conservation"),
        /** Each operation happens at one moment between question and answer. */
        LINEARIZABILITY("linearizability"),
        /** A lock has one holder, and an old token writes nothing. */
        LOCK("lock exclusion"),
        /** Events tell what happens, each once. */
        EVENTS("events"),
        /** A session that was opened for a task touches nothing but that job's, and ends with the task. */
        SCOPE("scope"),
        /** What a process sees of shared objects is as they were after one change. */
        HEAP("shared objects"),
        /** Of shared objects, what nothing reaches goes, and nothing else. */
        GARBAGE("garbage"),
        /** The product fails by itself. */
        FAILURE("failure");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        /** As people say it. */
        public String title() {
            return title;
        }
    }

    /** What these operations show, in their order. */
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
