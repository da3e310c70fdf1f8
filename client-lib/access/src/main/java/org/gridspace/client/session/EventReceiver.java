package org.gridspace.client.session;

import org.gridspace.entry.PackedEntry;
import org.jspecify.annotations.Nullable;

/**
 * Whom a registration's events go to: one at a time, in their order, on one of the process's threads for events, which it may keep as
 * long as it likes.
 */
public interface EventReceiver {
    /**
     * Something happened.
     *
     * @param registration the event id
     * @param sequenceNumber grows by one an event; a gap means that events were dropped
     * @param visibility whether the entry has become visible, not only available
     * @param entry the entry; null for events of writes
     * @throws java.rmi.RemoteException to be told again later
     * @throws net.jini.core.event.UnknownEventException to be told nothing any more
     * @throws Exception to have it logged
     */
    void receive(long registration, long sequenceNumber, boolean visibility, @Nullable PackedEntry entry)
            throws Exception;

    /**
     * Whether a caller of this process that has just asked something goes on first. Programs for Jini write an entry and then wait until their listener has notified them: one that is
     * called before they wait has notified nobody.
     */
    default boolean letsCallersGoOn() {
        return false;
    }

    /** Nothing comes any more: the session has ended, and the registration doesn't go on in the next one. Not called after a cancellation. */
    default void ended(Exception reason) {}
}
