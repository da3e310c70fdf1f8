package org.gridspace.grid.state;

import java.util.List;

/** The operations with which a {@code GridTest} controls its grid. Thread-safe. */
public interface TestControl {
    /** Lets time pass for the leases and delays of entries, and waits until that has taken effect. */
    void ageEntries(long millis);

    /**
     * Waits until no consumer has an entry or can get one.
     *
     * @throws IllegalStateException if that takes longer than the given time
     */
    void awaitIdle(long millis) throws InterruptedException;

    /** Returns lines that describe the faults so far, in an order that does not depend on timing. */
    List<String> faults();

    /** Returns whether there has been a claim, task or element that a fault could have met. */
    boolean hasMetWork();

    /** Returns whether a fault has made a handler or task run again. */
    boolean hasRepeatedWork();
}
