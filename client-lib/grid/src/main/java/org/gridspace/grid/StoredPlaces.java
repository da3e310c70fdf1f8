package org.gridspace.grid;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.piece.Pieces;
import org.gridspace.client.piece.StoredBytes;
import org.gridspace.grid.KnownPlaces.Sight;
import org.jspecify.annotations.Nullable;

/** Which jars and folders of the program a space's hosts have, for all jobs of a grid: so that the next job asks for none of what the last one has just asked for. Thread-safe. */
final class StoredPlaces {
    /** The hosts keep what they were asked for an hour, and a job asks again every 15 minutes. */
    private static final long FRESH_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final int MOST = 5_000;

    private final KnownPlaces places = KnownPlaces.ofUser();
    private final Map<Sight, Seen> seen = new ConcurrentHashMap<>();

    private record Seen(StoredBytes stored, long nanos) {}

    /** What hosts have of a place; null if nobody knows of any, or they have lost it. */
    @Nullable
    StoredBytes find(@Nullable Sight place, Pieces hosts) {
        if (place == null) {
            return null;
        }
        Seen last = seen.get(place);
        if (last != null && System.nanoTime() - last.nanos() < FRESH_NANOS) {
            return last.stored();
        }
        StoredBytes known = last == null ? places.find(place) : last.stored();
        if (known == null || !isThere(known, hosts)) {
            return null;
        }
        if (seen.size() >= MOST) {
            seen.clear();
        }
        seen.put(place, new Seen(known, System.nanoTime()));
        return known;
    }

    private static boolean isThere(StoredBytes stored, Pieces hosts) {
        try {
            return hosts.renew(stored);
        } catch (IOException e) {
            return false; // bringing it says why
        }
    }

    /** A place has just been brought there. */
    void put(@Nullable Sight place, StoredBytes stored) {
        places.put(place, stored);
    }
}
