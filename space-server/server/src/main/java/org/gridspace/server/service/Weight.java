package org.gridspace.server.service;

/** What a request adds to what its space keeps, in bytes. Reused; confined to the service's thread. */
final class Weight {
    /** By entries, with all that belongs to one. */
    long entries;
    /** By whatever else stays: waits, registrations, locks and their kind. */
    long others;
    /** How many entries it brings. */
    int count;

    /** Whether it may have to wait. */
    boolean blocks;

    /** The transaction under which it writes, 0 for none. */
    long transaction;
}
