package org.gridspace.client.consumer;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.gridspace.common.Backoff;

/**
 * Limits how often a consumer leaves an entry to other consumers, which may not handle it either.
 * Guarded by the monitor of the {@link ConsumerMachine}.
 */
public final class EntryReturns {
    private static final int MAX_ENTRIES = 100_000;

    private final int maxReturns;

    private Map<Long, Integer> returns = new HashMap<>();
    private long sinceNanos;

    /** @param maxReturns at most 32 */
    public EntryReturns(int maxReturns) {
        this.maxReturns = maxReturns;
    }

    /** Counts a return of the entry, and returns its delay in milliseconds. The result is empty if the attempt must count. */
    public OptionalLong next(long entryId, long nowNanos) {
        if (returns.isEmpty()
                || returns.size() >= MAX_ENTRIES && nowNanos - sinceNanos >= ConsumerTimes.RETURNS_KEPT_NANOS) {
            returns = new HashMap<>();
            sinceNanos = nowNanos;
        }
        int earlier = returns.getOrDefault(entryId, 0);
        if (earlier == maxReturns || earlier == 0 && returns.size() >= MAX_ENTRIES) {
            return OptionalLong.empty();
        }
        returns.put(entryId, earlier + 1);
        Backoff delays = ConsumerTimes.RETURN_DELAY_MILLIS;
        return OptionalLong.of(Math.min(delays.longest(), delays.first() << earlier));
    }
}
