package org.gridspace.testkit.queue;

import java.io.Serializable;
import java.time.Duration;
import java.util.List;

/**
 * The outcomes and times of a test class. Immutable.
 *
 * @param tests one for each test, and one for each container that failed or was skipped as a whole
 * @param processorTime that of the test JVM and its child processes, as {@link ProcessorTime} measures it
 */
public record ClassResult(List<Test> tests, Duration wallTime, Duration processorTime) implements Serializable {
    /** The outcome of a test. */
    public enum Outcome {
        PASSED,
        FAILED,
        SKIPPED
    }

    /**
     * One test.
     *
     * @param id JUnit's unique id
     * @param title class and method, for people
     * @param reason why it failed or was skipped; empty if it passed
     */
    public record Test(String id, String title, Outcome outcome, String reason) implements Serializable {}

    /** Returns how many tests ended in that way. */
    public long count(Outcome outcome) {
        return tests.stream().filter(test -> test.outcome() == outcome).count();
    }
}
