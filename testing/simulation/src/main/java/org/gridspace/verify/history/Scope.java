package org.gridspace.verify.history;

/**
 * A session that somebody opened for whoever works on an entry that he holds: it touches entries of one key only, and ends with the hold.
 *
 * @param session the session's number
 * @param hold the transaction that holds the entry
 * @param key the key
 */
public record Scope(long session, long hold, int key) {}
