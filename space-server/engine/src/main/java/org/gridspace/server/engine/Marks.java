package org.gridspace.server.engine;

/**
 * The numbers that a space has given last.
 *
 * @param entry to an entry
 * @param waiting to a request that waits
 * @param transaction to a transaction of a session
 */
public record Marks(long entry, long waiting, long transaction) {}
