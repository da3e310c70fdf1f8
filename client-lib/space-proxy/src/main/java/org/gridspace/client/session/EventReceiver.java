package org.gridspace.client.session;

import org.gridspace.entry.PackedEntry;
import org.jspecify.annotations.Nullable;

/**
 * Receives the events of one registration. Events are delivered one at a time and in order, on a thread of the
 * process-wide listener pool. The receiver may block that thread for any length of time.
 */
public interface EventReceiver {
    /**
     * Handles an event.
     *
     * @param registration the event ID of the registration
     * @param sequenceNumber increases by one with each event; a gap means that events were dropped
     * @param visibility whether the entry has become visible, not only available
     * @param entry the entry, or null for a write notification
     * @throws java.rmi.RemoteException to have the event delivered again later
     * @throws net.jini.core.event.UnknownEventException to cancel the registration
     * @throws Exception for any other failure, which is logged
     */
    void receive(long registration, long sequenceNumber, boolean visibility, @Nullable PackedEntry entry)
            throws Exception;

    /**
     * Returns whether an event is delayed briefly if this process has just sent a request. Jini programs often write an
     * entry and then wait to be notified by their listener. If the listener runs before the program starts to wait, the
     * notification is lost.
     */
    default boolean letsCallersGoOn() {
        return false;
    }

    /**
     * Signals that no more events will arrive, because the session has ended and the registration does not continue in
     * the next session. Not called after a cancellation.
     */
    default void ended(Exception reason) {}
}
