package org.gridspace.server.chunk;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.gridspace.vocabulary.ChunkHash;
import org.jspecify.annotations.Nullable;

/**
 * Remembers when this host last sent each chunk to a worker that shares chunks with other workers, for the latest
 * {@value #MAX_CHUNKS} chunks. Thread-safe.
 */
final class SentChunks {
    static final int MAX_CHUNKS = 1 << 14;

    /** Least recently sent first. */
    private final Map<ChunkHash, Long> sentAtNanos = new LinkedHashMap<>();

    /**
     * Selects the candidate that was sent least recently, and records that it is sent now. Returns null if all
     * candidates were sent within the given time.
     */
    synchronized @Nullable ChunkHash select(List<ChunkHash> candidates, long minAgeMillis, long nowNanos) {
        ChunkHash oldest = null;
        long oldestAge = Long.MIN_VALUE;
        for (ChunkHash candidate : candidates) {
            Long sentAt = sentAtNanos.get(candidate);
            long age = sentAt == null ? Long.MAX_VALUE : Math.max(0, nowNanos - sentAt);
            if (age > oldestAge) {
                oldest = candidate;
                oldestAge = age;
            }
        }
        if (oldest == null || oldestAge < TimeUnit.MILLISECONDS.toNanos(minAgeMillis)) {
            return null;
        }
        sentAtNanos.remove(oldest);
        sentAtNanos.put(oldest, nowNanos);
        if (sentAtNanos.size() > MAX_CHUNKS) {
            sentAtNanos.remove(sentAtNanos.keySet().iterator().next());
        }
        return oldest;
    }

    /** Forgets chunks that may have been deleted, so that the next request finds out. */
    synchronized void forget(List<ChunkHash> names) {
        names.forEach(sentAtNanos::remove);
    }
}
