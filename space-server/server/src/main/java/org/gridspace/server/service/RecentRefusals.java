package org.gridspace.server.service;

import java.util.function.LongSupplier;

/**
 * Remembers the latest writes that were refused for lack of one resource. A space at its limit accepts a write whenever an entry
 * has left, so its room at one moment does not show whether it is full. Confined to the service's thread.
 */
final class RecentRefusals {
    private static final long RECENT_MILLIS = 15_000;

    private final LongSupplier clock;
    private long bytes = 1;
    private long writesUntilMillis;
    private long resultsUntilMillis;

    /** @param clock supplies space time in milliseconds */
    RecentRefusals(LongSupplier clock) {
        this.clock = clock;
    }

    void add(long size, boolean isResult) {
        bytes = size;
        writesUntilMillis = clock.getAsLong() + RECENT_MILLIS;
        resultsUntilMillis = isResult ? writesUntilMillis : resultsUntilMillis;
    }

    /**
     * Returns the room that the space must have in order not to count as full.
     *
     * @param margin the room that it needs just after a refusal. Later, a write of the refused size must fit
     */
    long neededBytes(boolean forResults, long margin) {
        return hasRecent(forResults) ? margin : Math.min(bytes, margin);
    }

    boolean hasRecent(boolean ofResults) {
        return clock.getAsLong() < (ofResults ? resultsUntilMillis : writesUntilMillis);
    }
}
