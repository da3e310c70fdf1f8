package org.gridspace.client;

/**
 * An event registration that a space has accepted.
 *
 * @param id the event id
 * @param sequenceNumber the sequence number that precedes that of the registration's first event
 * @param lease the registration's lease
 */
record AcceptedEventRegistration(long id, long sequenceNumber, SpaceLease lease) {}
