package org.gridspace.client.session;

import java.util.concurrent.atomic.AtomicLong;

/** The room for events that wait for their listeners: one for all spaces of a process. Thread-safe. */
final class EventRoom {
    /** Most bytes of entries in events that wait, beside the first of each registration. */
    private static final long MOST_BYTES = 64 << 20;

    private final AtomicLong bytes = new AtomicLong();

    /** Asks for room for an event; what is given comes back through {@link #release}. */
    boolean reserve(int eventBytes) {
        if (bytes.addAndGet(eventBytes) <= MOST_BYTES) {
            return true;
        }
        bytes.addAndGet(-eventBytes);
        return false;
    }

    /** Takes room without asking. */
    void take(int eventBytes) {
        bytes.addAndGet(eventBytes);
    }

    void release(long eventBytes) {
        bytes.addAndGet(-eventBytes);
    }
}
