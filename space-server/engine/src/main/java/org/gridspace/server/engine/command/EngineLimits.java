package org.gridspace.server.engine.command;

import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RequestLimits;

/**
 * The capacity limits of one engine. Unless stated otherwise, a command that would exceed a limit is refused with
 * {@link Refusal#LIMIT} and changes nothing.
 *
 * @param types the maximum number of entry types, including superclasses
 * @param sessions the maximum number of open sessions
 * @param transactions the maximum number of unfinished transactions (a request that was blocked may exceed it to start
 *     the transaction that holds its entry)
 * @param waits the maximum number of blocked requests
 * @param registrations the maximum number of event registrations
 * @param matchSets the maximum number of open match sets
 * @param templateBytes the maximum total size of templates, applied separately to blocked requests, registrations and
 *     match sets
 * @param receiptsASession the maximum number of unacknowledged outcomes per session, including its blocked requests
 * @param receiptBytesASession the maximum total size of the entries in those outcomes
 * @param eventsASession the maximum number of unacknowledged events per session; beyond it, the oldest event is dropped
 * @param eventBytesASession the maximum total size of the entries in those events; beyond it, the oldest event is
 *     dropped
 * @param batchEntries the maximum number of entries in one command or one page of a match set
 * @param batchBytes the maximum total size of the entries in one reply; further entries are left for the next reply
 */
public record EngineLimits(
        int types,
        int sessions,
        int transactions,
        int waits,
        int registrations,
        int matchSets,
        long templateBytes,
        int receiptsASession,
        long receiptBytesASession,
        int eventsASession,
        long eventBytesASession,
        int batchEntries,
        long batchBytes) {
    /** Generous limits for one space on one machine. The largest batch fits into one frame of the wire protocol. */
    public static final EngineLimits DEFAULT = new EngineLimits(
            10_000,
            10_000,
            100_000,
            1_000_000,
            100_000,
            10_000,
            512L << 20,
            200_000,
            256L << 20,
            100_000,
            16L << 20,
            RequestLimits.BATCH_ENTRIES,
            12L << 20);

    /** Checks that all limits are positive. */
    public EngineLimits {
        requirePositive(types, sessions, transactions, waits, registrations, matchSets, templateBytes);
        requirePositive(receiptsASession, receiptBytesASession, eventsASession, eventBytesASession);
        requirePositive(batchEntries, batchBytes);
    }

    private static void requirePositive(long... limits) {
        for (long limit : limits) {
            if (limit < 1) {
                throw new IllegalArgumentException("every limit of a space's engine must be at least 1");
            }
        }
    }
}
