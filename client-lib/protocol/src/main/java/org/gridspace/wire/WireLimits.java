package org.gridspace.wire;

import org.gridspace.entry.PackedFields;

/**
 * The supported versions and the size limits of the wire protocol. Both sides reject messages that exceed these limits.
 */
public final class WireLimits {
    /** The protocol version of the first release. Stored logs contain the requests of all versions since then. */
    public static final int FIRST_VERSION = 1;

    /** The oldest protocol version that a session can have. A space serves clients only from this feature level on. */
    public static final int OLDEST_VERSION = 8;
    /** The version that a job's master, its workers and the host between them must support, at any feature level. */
    public static final int OLDEST_VERSION_FOR_JOBS = 9;
    /** The newest supported protocol version. A space uses the version of its feature level with all clients. */
    public static final int VERSION = 9;
    /** Maximum size of a frame in bytes, excluding its length field: 16 MiB. */
    public static final int FRAME_BYTES = 16 << 20;
    /** Maximum size of a frame on a connection that has no session yet, in bytes. */
    public static final int FRAME_BYTES_BEFORE_SESSION = 256;
    /** Maximum size of a packed entry in bytes: 8 MiB. */
    public static final int ENTRY_BYTES = PackedFields.MAX_BYTES;
    /** Maximum number of messages in a batch frame. */
    public static final int BATCH_MESSAGES = 65_536;
    /** Maximum size of a serialized listener or handback in bytes: 64 KiB. */
    public static final int LISTENER_BYTES = 64 << 10;
    /** Maximum number of registrations that a session inherits. */
    public static final int REGISTRATIONS = 1 << 20;
    /** Maximum number of sequence numbers in one acknowledgement. */
    public static final int ACKNOWLEDGED = 65_536;
    /** Maximum number of entry types in a census. */
    public static final int CENSUS_TYPES = 1 << 20;
    /** Maximum size of a serialized transaction manager or participant, in bytes. */
    public static final int MARSHALLED_BYTES = 64 << 10;
    /** Maximum number of replicas of a space. */
    public static final int REPLICAS = 64;
    /** Maximum length of a human-readable detail message, in characters. */
    public static final int DETAIL_CHARS = 1024;

    /** Maximum length of a client name, in characters. */
    public static final int CLIENT_NAME = 256;

    /** Maximum size of a chunk of a large value in bytes: 1 MiB. */
    public static final int CHUNK_BYTES = 1 << 20;
    /** Maximum number of chunk hashes in one request. */
    public static final int CHUNKS = 1024;
    /** Maximum size of a frame on a chunk connection, in bytes. */
    public static final int CHUNK_FRAME_BYTES = CHUNK_BYTES + 256;

    /** Maximum length of the name of a job's input, in characters. */
    public static final int INPUT_NAME = 200;

    /** Maximum length of a space's access rules, in characters. */
    public static final int ACCESS_CHARS = 256 << 10;

    /** The time without a response after which a replica is reported as not responding. */
    public static final long SILENT_REPLICA_MILLIS = 5_000;

    private WireLimits() {}
}
