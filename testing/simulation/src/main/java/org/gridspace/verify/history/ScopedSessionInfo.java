package org.gridspace.verify.history;

/**
 * Describes a scoped session in a recorded history. A client that holds an entry opens such a session for the task that
 * processes the entry. The session can access only entries with one key, and ends with the transaction that holds the
 * entry.
 *
 * @param session the session's number
 * @param hold the transaction that holds the entry
 * @param key the key that the session may access
 */
public record ScopedSessionInfo(long session, long hold, int key) {}
