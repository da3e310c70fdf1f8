package org.gridspace.local.inprocess;

import java.io.InvalidObjectException;
import java.io.ObjectStreamException;
import java.io.Serializable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A placeholder for a task result that is too large for an entry. When the program that submitted the task deserializes
 * the placeholder, the bytes of the real result replace it. Until then, or until the grid is closed, the serialized result is kept
 * in this process. Immutable.
 */
final class LargeResult implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final AtomicLong NUMBERS = new AtomicLong();

    /** Results that have not been read yet. Static, because {@code readResolve} receives no context from the reader. */
    private static final Map<Long, PendingResult> PENDING_RESULTS = new ConcurrentHashMap<>();

    private final long number;

    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record PendingResult(byte[] bytes, InProcessTaskPool grid) {}

    private LargeResult(long number) {
        this.number = number;
    }

    /** Stores a result that {@link org.gridspace.code.TaskOutcomeSerializer#of} has serialized and returns its placeholder. */
    static LargeResult of(byte[] result, InProcessTaskPool grid) {
        long number = NUMBERS.incrementAndGet();
        PENDING_RESULTS.put(number, new PendingResult(result, grid));
        return new LargeResult(number);
    }

    /** Discards the unread results of the given grid. */
    static void discardAll(InProcessTaskPool grid) {
        PENDING_RESULTS.values().removeIf(waiting -> waiting.grid == grid);
    }

    private Object readResolve() throws ObjectStreamException {
        PendingResult waiting = PENDING_RESULTS.remove(number);
        if (waiting == null) {
            throw new InvalidObjectException("the task's result is no longer available because its grid is closed"
                    + "; get all results before you close the grid");
        }
        return waiting.bytes;
    }
}
