package org.gridspace.server.replication;

/**
 * Determines whether a command must be synced to disk before it counts as written. The Raft term and vote are always
 * synced to disk.
 */
public enum Durability {
    /**
     * A command counts once it has been passed to the operating system. A process crash loses nothing; a machine crash
     * can lose the most recent commands.
     */
    ASYNC,
    /** A command counts once it has been synced to disk. */
    FSYNC
}
