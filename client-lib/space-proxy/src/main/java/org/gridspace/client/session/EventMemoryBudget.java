package org.gridspace.client.session;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory used by events that are queued for their listeners. One budget is shared by all spaces that a
 * process uses. Thread-safe.
 */
final class EventMemoryBudget {
    /** Maximum total size of queued events. The first queued event of each registration may exceed this limit. */
    private static final long MAX_BYTES = 64 << 20;

    private final AtomicLong bytes = new AtomicLong();

    /**
     * Tries to reserve memory for an event and returns whether it succeeded. The memory must be returned with
     * {@link #release}.
     */
    boolean reserve(int eventBytes) {
        if (bytes.addAndGet(eventBytes) <= MAX_BYTES) {
            return true;
        }
        bytes.addAndGet(-eventBytes);
        return false;
    }

    /** Reserves memory for an event even if this exceeds the limit. */
    void forceReserve(int eventBytes) {
        bytes.addAndGet(eventBytes);
    }

    void release(long eventBytes) {
        bytes.addAndGet(-eventBytes);
    }
}
