package org.gridspace.server.engine;

/**
 * The most recent IDs that a space has assigned.
 *
 * @param entry the last entry ID
 * @param waiting the last ID of a blocked request
 * @param transaction the last ID of a transaction that a session started
 */
public record IdCounters(long entry, long waiting, long transaction) {}
