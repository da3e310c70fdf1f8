package org.gridspace.server.replication.peers;

/**
 * How far a log goes.
 *
 * @param term that of the last entry, 0 if that isn't known
 * @param index that of the last entry, -1 before the first
 * @param voters as the last entry names them that does
 */
public record LogEnd(long term, long index, Voters voters) {
    public static final LogEnd NONE = new LogEnd(0, -1, Voters.NONE);
}
