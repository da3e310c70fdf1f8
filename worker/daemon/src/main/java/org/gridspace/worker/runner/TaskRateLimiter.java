package org.gridspace.worker.runner;

import org.gridspace.common.TokenBucket;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * Limits the request rate and the data rate of one task. Operations on shared objects have separate, higher limits,
 * because multithreaded programs perform them constantly and the space handles them quickly. Thread-safe.
 */
public final class TaskRateLimiter {
    public static final long REQUESTS_PER_SECOND = 2_000;
    /** Limit for the bytes of all requests plus the bytes of entries that are read. */
    static final long BYTES_PER_SECOND = 16 << 20;
    /** Limit for updates and reads of shared objects. */
    static final long STEPS_PER_SECOND = 20_000;
    /** Limit for the bytes of shared objects that are read. */
    static final long SHARED_BYTES_PER_SECOND = 256 << 20;

    private static final int ANSWER_BYTES = 64;

    private final TokenBucket requests;
    private final TokenBucket bytes;
    private final TokenBucket steps;
    private final TokenBucket shared;

    /** Creates a limiter that allows bursts of one second's quota. */
    public TaskRateLimiter(long nowNanos) {
        requests = new TokenBucket(REQUESTS_PER_SECOND, nowNanos);
        bytes = new TokenBucket(BYTES_PER_SECOND, nowNanos);
        steps = new TokenBucket(STEPS_PER_SECOND, nowNanos);
        shared = new TokenBucket(SHARED_BYTES_PER_SECOND, nowNanos);
    }

    /**
     * Charges a request of the given length. Returns how many nanoseconds the thread that reads the task's requests
     * must wait.
     */
    public long asked(Request request, int length, long nowNanos) {
        if (request instanceof HeapRequest) {
            long owed = Math.max(bytes.take(length, nowNanos), shared.take(0, nowNanos));
            return Math.max(owed, steps.take(1, nowNanos));
        }
        return asked(length, nowNanos);
    }

    /** Like {@link #asked(Request, int, long)}, for a message that is not a request to the space. */
    public long asked(int length, long nowNanos) {
        return Math.max(requests.take(1, nowNanos), bytes.take(length, nowNanos));
    }

    /** Charges a reply. Any resulting debt delays the task's next request. */
    public void answered(Reply reply, long nowNanos) {
        boolean isShared = reply instanceof Reply.Synced || reply instanceof Reply.HeapRead;
        (isShared ? shared : bytes).take(sizeOf(reply), nowNanos);
    }

    /** Returns the approximate size of a reply in bytes. */
    public static long sizeOf(Reply reply) {
        if (reply instanceof Reply.Found found) {
            return found.fields().length + (long) ANSWER_BYTES;
        } else if (reply instanceof Reply.HeapRead read) {
            return HeapSizeEstimator.of(read.stretch().parts()) + ANSWER_BYTES;
        } else if (reply instanceof Reply.Synced synced) {
            return HeapSizeEstimator.of(synced.news()) + ANSWER_BYTES;
        }
        return ANSWER_BYTES;
    }
}
