package org.gridspace.vocabulary;

/**
 * An entry that has been claimed or is dead.
 *
 * @param transaction the transaction that holds a claimed entry, or 0 for a dead one
 * @param failedAttempts the number of attempts that have failed so far
 * @param reason why the last attempt of a dead entry failed; empty for a claimed one
 */
public record AttemptedEntry(FoundEntry entry, long transaction, int failedAttempts, String reason) {}
