package org.gridspace.server.service;

/**
 * The estimated memory that a request adds to a space. Instances are reused and are confined to the service's thread.
 */
final class MemoryEstimate {
    /** Bytes for entries, including their overhead. */
    long entries;
    /** Bytes for other state, such as blocked requests, registrations and locks. */
    long others;
    /** The number of entries that the request writes. */
    int count;

    /** The number of written entries that stay locked until their transaction ends. */
    int lockedWrites;
    /** The largest number of stored entries that the request locks. */
    long locks;
    /** The largest number of transactions that the request starts. */
    long transactions;

    /** Whether the request may block. */
    boolean blocks;

    /** The transaction under which the request writes, or 0 for none. */
    long transaction;
}
