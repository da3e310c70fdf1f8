package org.gridspace.worker;

import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * How quickly one task may ask, and read. What it does with shared objects has limits of its own: a program in threads does it all the time, and the space does it quickly.
 * Thread-safe.
 */
final class Pace {
    static final long REQUESTS_PER_SECOND = 2_000;
    /** What is sent, and what is read of entries. */
    static final long BYTES_PER_SECOND = 16 << 20;
    /** Steps in heaps, and readings. */
    static final long STEPS_PER_SECOND = 20_000;
    /** What is read of shared objects. */
    static final long SHARED_BYTES_PER_SECOND = 256 << 20;

    private static final int ANSWER_BYTES = 64;

    private final Allowance requests;
    private final Allowance bytes;
    private final Allowance steps;
    private final Allowance shared;

    /** One second's worth may come at once. */
    Pace(long nowNanos) {
        requests = new Allowance(REQUESTS_PER_SECOND, nowNanos);
        bytes = new Allowance(BYTES_PER_SECOND, nowNanos);
        steps = new Allowance(STEPS_PER_SECOND, nowNanos);
        shared = new Allowance(SHARED_BYTES_PER_SECOND, nowNanos);
    }

    /** A request of so many bytes has come. Answers for how many nanoseconds whoever reads the task's requests has to wait now. */
    long asked(Request request, int length, long nowNanos) {
        if (request instanceof HeapRequest) {
            long owed = Math.max(bytes.take(length, nowNanos), shared.take(0, nowNanos));
            return Math.max(owed, steps.take(1, nowNanos));
        }
        return asked(length, nowNanos);
    }

    /** As {@link #asked(Request, int, long)}, for what is no request to the space. */
    long asked(int length, long nowNanos) {
        return Math.max(requests.take(1, nowNanos), bytes.take(length, nowNanos));
    }

    /** The task gets an answer. What it owes then delays its next request. */
    void answered(Reply reply, long nowNanos) {
        boolean isShared = reply instanceof Reply.Synced || reply instanceof Reply.HeapRead;
        (isShared ? shared : bytes).take(sizeOf(reply), nowNanos);
    }

    /** About how many bytes it takes. */
    static long sizeOf(Reply reply) {
        if (reply instanceof Reply.Found found) {
            return found.fields().length + (long) ANSWER_BYTES;
        } else if (reply instanceof Reply.HeapRead read) {
            return HeapWeights.of(read.stretch().parts()) + ANSWER_BYTES;
        } else if (reply instanceof Reply.Synced synced) {
            return HeapWeights.of(synced.news()) + ANSWER_BYTES;
        }
        return ANSWER_BYTES;
    }
}
