package org.gridspace.server.replication;

/** When a command counts as written. Term and vote are always forced to the disk. */
public enum Durability {
    /** Once it is in the operating system's hands: the end of the process loses nothing, that of the machine its last moments. */
    ASYNC,
    /** Once it has been forced to the disk. */
    FSYNC
}
