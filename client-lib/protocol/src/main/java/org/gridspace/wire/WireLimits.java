package org.gridspace.wire;

import org.gridspace.entry.PackedFields;

/** The versions of the protocol that are spoken here, and its bounds. Both sides refuse what is beyond them. */
public final class WireLimits {
    /** The oldest version spoken here. */
    public static final int OLDEST_VERSION = 1;
    /** The newest version spoken here. A space speaks that of its level, whoever asks. */
    public static final int VERSION = 3;
    /** Longest frame in bytes, its length field not counted: 16 MiB. */
    public static final int FRAME_BYTES = 16 << 20;
    /** Longest frame of a connection that has no session yet, in bytes. */
    public static final int FRAME_BYTES_BEFORE_SESSION = 256;
    /** Largest packed entry in bytes: 8 MiB. */
    public static final int ENTRY_BYTES = PackedFields.MAX_BYTES;
    /** Most messages in a batch frame. */
    public static final int BATCH_MESSAGES = 65_536;
    /** Longest serialized listener or handback, in bytes: 64 KiB. */
    public static final int LISTENER_BYTES = 64 << 10;
    /** Most registrations that a session inherits. */
    public static final int REGISTRATIONS = 1 << 20;
    /** Most numbers in one acknowledgement. */
    public static final int ACKNOWLEDGED = 65_536;
    /** Most lines of a census. */
    public static final int CENSUS_TYPES = 1 << 20;
    /** Longest serialized manager of or participant in a transaction, in bytes. */
    public static final int MARSHALLED_BYTES = 64 << 10;
    /** Most replicas of a space. */
    public static final int PLACES = 64;
    /** Longest human-readable detail, in characters. */
    public static final int DETAIL_CHARS = 1024;

    /** Longest name that a client gives itself, in characters. */
    public static final int CLIENT_NAME = 256;

    /** Longest piece of something large, in bytes: 1 MiB. */
    public static final int PIECE_BYTES = 1 << 20;
    /** Most pieces in one question. */
    public static final int PIECES = 1024;
    /** Longest frame of a connection for pieces. */
    public static final int PIECE_FRAME_BYTES = PIECE_BYTES + 256;

    /** Longest name of a job's input, in characters. */
    public static final int INPUT_NAME = 200;

    /** Longest text of who may do what in a space, in characters. */
    public static final int ACCESS_CHARS = 256 << 10;

    private WireLimits() {}
}
