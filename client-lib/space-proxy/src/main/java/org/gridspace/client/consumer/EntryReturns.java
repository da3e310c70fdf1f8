package org.gridspace.client.consumer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.Backoff;

/**
 * Limits how often a consumer leaves an entry to other consumers, which may not handle it either.
 * Thread-safe.
 */
public final class EntryReturns {
    private static final Backoff DELAY_MILLIS = new Backoff(250, 8_000);
    private static final int MAX_ENTRIES = 100_000;

    /** Longer than all the delays of an entry, so that forgetting cannot keep it from reaching its limit. */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final int maxReturns;

    @GuardedBy("this")
    private Map<Long, Integer> returns = new HashMap<>();

    @GuardedBy("this")
    private long sinceNanos;

    /** @param maxReturns at most 32 */
    public EntryReturns(int maxReturns) {
        this.maxReturns = maxReturns;
    }

    /** Counts a return of the entry, and returns its delay in milliseconds. The result is empty if the attempt must count. */
    public synchronized OptionalLong next(long entryId, long nowNanos) {
        if (returns.isEmpty() || returns.size() >= MAX_ENTRIES && nowNanos - sinceNanos >= KEPT_NANOS) {
            returns = new HashMap<>();
            sinceNanos = nowNanos;
        }
        int earlier = returns.getOrDefault(entryId, 0);
        if (earlier == maxReturns || earlier == 0 && returns.size() >= MAX_ENTRIES) {
            return OptionalLong.empty();
        }
        returns.put(entryId, earlier + 1);
        return OptionalLong.of(Math.min(DELAY_MILLIS.longest(), DELAY_MILLIS.first() << earlier));
    }
}
