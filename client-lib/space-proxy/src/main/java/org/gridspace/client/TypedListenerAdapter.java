package org.gridspace.client;

import java.util.Objects;
import org.gridspace.client.session.EventReceiver;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.SessionLost;
import org.gridspace.task.heap.MemoryOrder;
import org.jspecify.annotations.Nullable;

/**
 * Passes a space's events to a {@link TypedSpace.Listener} and reports how many were missed. Called by one thread at a
 * time.
 */
final class TypedListenerAdapter<T> implements EventReceiver {
    private final QuerySet<T> queries;
    private final TypedSpace.Listener<? super T> listener;
    private volatile boolean closed;
    private long last;

    TypedListenerAdapter(QuerySet<T> queries, TypedSpace.Listener<? super T> listener) {
        this.queries = queries;
        this.listener = Objects.requireNonNull(listener, "listener must not be null");
    }

    /** Stops calling the listener. */
    void close() {
        closed = true;
    }

    @Override
    public void receive(long registration, long sequenceNumber, boolean visibility, @Nullable PackedEntry entry) {
        long missed = last == 0 ? 0 : sequenceNumber - last - 1;
        last = sequenceNumber;
        if (missed > 0 && !closed) {
            listener.missed(missed);
        }
        if (entry != null && !closed) {
            MemoryOrder.acquire();
            listener.found(queries.unpack(entry));
        }
    }

    @Override
    public void ended(Exception reason) {
        if (!closed) {
            listener.ended(new SessionLost("the session with the space has ended: " + reason.getMessage(), reason));
        }
    }
}
