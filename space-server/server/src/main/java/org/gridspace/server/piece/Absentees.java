package org.gridspace.server.piece;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.gridspace.client.session.Endpoint;

/**
 * Which other hosts are out of reach, as one connection has found out for all: only one at a time waits for such a host in vain, and the less often the longer it's away. Thread-safe.
 */
final class Absentees {
    private static final long SHORTEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final LongSupplier nanoTime;
    private final Map<Endpoint, Absence> all = new HashMap<>(); // guarded by this

    private record Absence(long sinceNanos, long nextTryNanos) {}

    /** @param nanoTime as {@link System#nanoTime} */
    Absentees(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Whether to speak to a host. If it's away and worth another try, that is the caller's, and nobody else's for a while. */
    synchronized boolean mayTry(Endpoint place) {
        Absence absence = all.get(place);
        if (absence == null) {
            return true;
        }
        if (absence.nextTryNanos - nanoTime.getAsLong() > 0) {
            return false;
        }
        all.put(place, next(absence.sinceNanos));
        return true;
    }

    /** It's out of reach; answers whether that is news. */
    synchronized boolean left(Endpoint place) {
        Absence known = all.get(place);
        all.put(place, next(known == null ? nanoTime.getAsLong() : known.sinceNanos));
        return known == null;
    }

    private Absence next(long sinceNanos) {
        long now = nanoTime.getAsLong();
        return new Absence(
                sinceNanos, now + Math.max(SHORTEST_PAUSE_NANOS, Math.min(LONGEST_PAUSE_NANOS, now - sinceNanos)));
    }

    /** It has answered. */
    synchronized void came(Endpoint place) {
        all.remove(place);
    }
}
