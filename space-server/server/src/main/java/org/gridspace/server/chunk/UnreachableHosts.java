package org.gridspace.server.chunk;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.gridspace.client.session.Endpoint;

/**
 * Tracks which hosts are unreachable. All connections that transfer chunks of large values share this information, so
 * that only one connection at a time retries such a host. The retry interval grows with the duration of the outage.
 * Thread-safe.
 */
final class UnreachableHosts {
    private static final long MIN_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final LongSupplier nanoTime;
    private final Map<Endpoint, Outage> all = new HashMap<>(); // guarded by this

    private record Outage(long sinceNanos, long nextTryNanos) {}

    /**
     * Creates an empty tracker of unreachable hosts.
     *
     * @param nanoTime a clock like {@link System#nanoTime}
     */
    UnreachableHosts(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Returns whether the caller may contact a host. If the host is unreachable and a retry is due, this caller gets
     * the retry and other callers are refused until the next one.
     */
    synchronized boolean mayTry(Endpoint place) {
        Outage absence = all.get(place);
        if (absence == null) {
            return true;
        }
        if (absence.nextTryNanos - nanoTime.getAsLong() > 0) {
            return false;
        }
        all.put(place, next(absence.sinceNanos));
        return true;
    }

    /** Marks a host as unreachable. Returns true if it was considered reachable before. */
    synchronized boolean markUnreachable(Endpoint place) {
        Outage known = all.get(place);
        all.put(place, next(known == null ? nanoTime.getAsLong() : known.sinceNanos));
        return known == null;
    }

    private Outage next(long sinceNanos) {
        long now = nanoTime.getAsLong();
        return new Outage(sinceNanos, now + Math.max(MIN_BACKOFF_NANOS, Math.min(MAX_BACKOFF_NANOS, now - sinceNanos)));
    }

    /** Marks a host as reachable. */
    synchronized void markReachable(Endpoint place) {
        all.remove(place);
    }
}
