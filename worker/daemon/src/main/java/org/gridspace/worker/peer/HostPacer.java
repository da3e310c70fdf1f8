package org.gridspace.worker.peer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.gridspace.wire.WireLimits;

/**
 * Measures the host's speed for one download, and decides how long to accept the answer "busy". The time scale comes
 * from this worker's own requests, because another worker's chunk takes about as long. Not thread-safe.
 */
final class HostPacer {
    /** The highest assumed rate of the host, 64 MB/s. Peers that keep up with it are fast enough. */
    private static final double MAX_BYTES_PER_NANO = 0.064;

    private static final long MIN_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MIN_MEASUREMENT_LIFE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The weight of the earlier replies in each average. */
    private static final double DECAY = 0.8;

    /** The times at which the unanswered requests were sent, oldest first. */
    private final Deque<Long> sentNanos = new ArrayDeque<>();

    private double recentBytes;
    private double recentNanos;
    private long longestReplyNanos;
    private long lastReplyNanos;
    private long lastChunkNanos;
    private long starvedNanos;

    /** The states of a download's search for other holders. */
    enum Holders {
        /** A lookup or a first connection is in progress. */
        UNKNOWN,
        /** There is no other holder. */
        NONE,
        /** No holder is reachable so far. */
        UNREACHABLE,
        /** Other workers may get the chunks that the host has sent. */
        SOME
    }

    HostPacer(long nowNanos) {
        lastReplyNanos = nowNanos;
    }

    void onRequest(long nowNanos) {
        sentNanos.add(nowNanos);
    }

    /** @param bytes the size of the chunk, or 0 for the answer "busy" */
    void onReply(int bytes, long nowNanos) {
        if (bytes > 0) {
            recentBytes = recentBytes * DECAY + bytes;
            recentNanos = recentNanos * DECAY + waitNanos(nowNanos);
            longestReplyNanos = Math.max(ageOfOldestRequest(nowNanos), (long) (longestReplyNanos * DECAY));
            lastChunkNanos = nowNanos;
        }
        sentNanos.remove();
        lastReplyNanos = nowNanos;
    }

    /** Forgets an old measurement, so that one slow reply does not excuse slow peers forever. */
    void expireMeasurement(long nowNanos) {
        long life = Math.max(MIN_MEASUREMENT_LIFE_NANOS, 10 * longestReplyNanos);
        if (isMeasured() && sentNanos.isEmpty() && nowNanos - lastChunkNanos > life) {
            recentBytes = 0;
            recentNanos = 0;
        }
    }

    /** Records time in which nothing arrived only because the host was busy. */
    void addStarvedTime(long nanos) {
        starvedNanos += nanos;
    }

    boolean isMeasured() {
        return recentBytes > 0;
    }

    int pendingRequests() {
        return sentNanos.size();
    }

    double bytesPerNano(long nowNanos) {
        double bytes = isMeasured() ? recentBytes : WireLimits.CHUNK_BYTES;
        return Math.min(MAX_BYTES_PER_NANO, bytes / Math.max(1, recentNanos + waitNanos(nowNanos)));
    }

    /** Returns the time within which a chunk that the host has sent to another worker should be announced. */
    long patienceNanos(long nowNanos) {
        return MIN_PATIENCE_NANOS + 3 * Math.max(longestReplyNanos, ageOfOldestRequest(nowNanos));
    }

    /** Returns how long ago the host must have sent a chunk in order to send it again. With 0, the host is never busy. */
    long minAgeMillis(Holders holders, long nowNanos) {
        long patience = patienceNanos(nowNanos);
        if (holders == Holders.UNKNOWN) {
            return Integer.MAX_VALUE;
        } else if (holders != Holders.SOME || !isMeasured() || starvedNanos > 2 * patience) {
            return 0;
        }
        return TimeUnit.NANOSECONDS.toMillis(patience);
    }

    private long ageOfOldestRequest(long nowNanos) {
        return sentNanos.isEmpty() ? 0 : nowNanos - sentNanos.element();
    }

    /** Returns how long the host has been working on the oldest request. */
    private long waitNanos(long nowNanos) {
        return Math.min(ageOfOldestRequest(nowNanos), nowNanos - lastReplyNanos);
    }
}
