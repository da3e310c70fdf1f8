package org.gridspace.client;

import java.util.Objects;
import net.jini.core.event.UnknownEventException;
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
    private static final System.Logger LOG = System.getLogger(TypedSpace.Watch.class.getName());

    private final QuerySet<T> queries;
    private final TypedSpace.Listener<? super T> listener;
    private final SpaceClient client;
    private volatile boolean closed;
    private volatile @Nullable RuntimeException failure;
    private long last;

    TypedListenerAdapter(QuerySet<T> queries, TypedSpace.Listener<? super T> listener, SpaceClient client) {
        this.queries = queries;
        this.listener = Objects.requireNonNull(listener, "listener must not be null");
        this.client = client;
    }

    /** Stops calling the listener, and throws the watch's failure if it has one. */
    void close() {
        closed = true;
        RuntimeException thrown = failure;
        failure = null;
        if (thrown != null) {
            throw thrown;
        }
    }

    @Override
    public void receive(long registration, long sequenceNumber, boolean visibility, @Nullable PackedEntry entry)
            throws UnknownEventException {
        long missed = sequenceNumber - last - 1; // the space numbers a registration's events from 1
        last = sequenceNumber;
        if (missed > 0) {
            report(() -> listener.missed(missed));
        }
        if (closed) {
            throw new UnknownEventException("the watch has ended");
        } else if (entry != null) {
            MemoryOrder.acquire();
            listener.found(queries.unpack(entry));
        }
    }

    @Override
    public void ended(Exception reason) {
        report(() -> listener.ended(
                new SessionLost("the session with the space has ended: " + reason.getMessage(), reason)));
    }

    /** Tells the listener of a loss. The failure is logged as well as thrown, because many programs never close their watch. */
    private void report(Runnable call) {
        try {
            if (!closed) {
                call.run();
            }
        } catch (RuntimeException e) {
            closed = true;
            if (!client.isClosed()) { // otherwise the program is ending
                failure = e;
                LOG.log(
                        System.Logger.Level.ERROR,
                        "A watch of the space " + client.address().name() + " has stopped",
                        e);
            }
        }
    }
}
