package org.gridspace.client.session;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory used by events that are queued for their listeners to an eighth of the heap. One budget is shared by all spaces that a
 * process uses. Thread-safe.
 */
final class EventMemoryBudget {
    private final long maxBytes = Runtime.getRuntime().maxMemory() / 8;
    private final AtomicLong bytes = new AtomicLong();

    /** Returns whether an event fits beside those that its registration has queued. One registration gets half the budget. */
    boolean hasRoom(long queuedBytes, int eventBytes) {
        return queuedBytes + eventBytes <= maxBytes / 2 && bytes.get() + eventBytes <= maxBytes;
    }

    /** Counts an event until {@link #release}, even if it does not fit. */
    void reserve(int eventBytes) {
        bytes.addAndGet(eventBytes);
    }

    void release(long eventBytes) {
        bytes.addAndGet(-eventBytes);
    }
}
