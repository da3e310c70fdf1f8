package org.gridspace.verify.history;

/**
 * Records that an event was delivered to a listener.
 *
 * @param at when the event was delivered
 * @param registration the registration's number
 * @param sequence the event's sequence number within the registration
 * @param item the entry's number, or 0 if the event does not identify the entry
 * @param visibility whether the entry became visible, as opposed to only becoming available
 */
public record EventDelivery(HistoryTime at, long registration, long sequence, long item, boolean visibility) {}
