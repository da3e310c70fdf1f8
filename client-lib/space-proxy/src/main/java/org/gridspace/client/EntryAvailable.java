package org.gridspace.client;

import java.rmi.MarshalledObject;
import net.jini.core.entry.Entry;
import net.jini.core.entry.UnusableEntryException;
import net.jini.space.AvailabilityEvent;
import org.gridspace.entry.PackedEntry;
import org.gridspace.task.heap.MemoryOrder;
import org.jspecify.annotations.Nullable;

/**
 * The event that reports that an entry has become available in a space. The event carries the entry in packed form,
 * even to a listener in another process, and each call to {@link #getEntry} unpacks a new copy. Immutable.
 */
@SuppressWarnings("rawtypes")
final class EntryAvailable extends AvailabilityEvent {
    private static final long serialVersionUID = 1L;

    private final PackedEntry entry;

    EntryAvailable(
            RemoteSpace source,
            long eventId,
            long sequenceNumber,
            @Nullable MarshalledObject handback,
            boolean visibility,
            PackedEntry entry) {
        super(source, eventId, sequenceNumber, handback, visibility);
        this.entry = entry;
    }

    @Override
    public Entry getEntry() throws UnusableEntryException {
        MemoryOrder.acquire();
        return UnreadEntry.unpack(SpaceClients.codec(), entry);
    }

    /**
     * Returns a snapshot of the entry for use with the space that sent the event. This works even if the entry cannot
     * be unpacked in this process.
     */
    @Override
    public Entry getSnapshot() {
        return ((RemoteSpace) getSource()).snapshotOf(entry);
    }
}
