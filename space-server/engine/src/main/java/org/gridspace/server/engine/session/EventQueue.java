package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.LongSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.gridspace.server.engine.command.Completions.Event;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.vocabulary.FoundEntry;

/**
 * The events of a session that its client has not acknowledged, oldest first. When there are too many the oldest is dropped:
 * whoever compares sequence numbers sees the gap.
 */
public final class EventQueue {
    private final EngineLimits limits;
    private ArrayDeque<Event> events = new ArrayDeque<>(0);
    private boolean shared; // with an image
    private long lastNumber;
    private long bytes;

    EventQueue(EngineLimits limits) {
        this.limits = limits;
    }

    /** The number of the next event. */
    public long nextNumber() {
        return ++lastNumber;
    }

    /** The number of the last event, as it was. */
    public void lastNumber(long number) {
        lastNumber = number;
    }

    public long lastNumber() {
        return lastNumber;
    }

    public void add(Event event) {
        own();
        events.add(event);
        bytes += bytesOf(event);
        while (events.size() > limits.eventsASession() || bytes > limits.eventBytesASession() && events.size() > 1) {
            bytes -= bytesOf(events.remove());
        }
    }

    /** Drops the oldest until there are no more than these. */
    void trim(int mostEvents, long mostBytes) {
        while (events.size() > mostEvents || bytes > mostBytes) {
            own();
            bytes -= bytesOf(events.remove());
        }
    }

    /** Takes out the events of some registrations, oldest first. */
    public List<Event> removeOf(LongSet registrations) {
        var removed = new ArrayList<Event>();
        var kept = new ArrayDeque<Event>();
        for (Event event : events) {
            (registrations.contains(event.registration()) ? removed : kept).add(event);
        }
        events = kept;
        shared = false;
        removed.forEach(event -> bytes -= bytesOf(event));
        return removed;
    }

    public void acknowledge(long upTo) {
        Event oldest;
        while ((oldest = events.peek()) != null && oldest.number() <= upTo) {
            own();
            bytes -= bytesOf(events.remove());
        }
    }

    /** The events as they are now; nobody changes that queue any more. */
    Iterable<Event> freeze() {
        shared = true;
        return events;
    }

    private void own() {
        if (shared) {
            events = events.clone();
            shared = false;
        }
    }

    public void forEach(Consumer<Event> visitor) {
        events.forEach(visitor);
    }

    public int size() {
        return events.size();
    }

    public long bytes() {
        return bytes;
    }

    public static long bytesOf(Event event) {
        FoundEntry entry = event.entry();
        return entry == null ? FoundEntry.OVERHEAD_BYTES : entry.bytes();
    }
}
