package org.gridspace.worker.peer;

/** The constants of the protocol between two workers, which {@code docs/internals/formats/wire-chunks.md} specifies. */
final class PeerProtocol {
    /** Starts a connection, and is followed by a ticket. The last byte is the version of the protocol. */
    static final int MAGIC = 'G' << 24 | 'S' << 16 | 'W' << 8 | 1;

    /** Requests the announcements that are due. */
    static final int POLL = 1;

    /** Requests a chunk by its hash. */
    static final int GET = 2;

    /** Announces chunks that the uploader has. */
    static final int HAVE = 0x81;

    /** Contains the next bytes of the requested chunk. */
    static final int PART = 0x82;

    /** Ends the reply to a request. */
    static final int END = 0x83;

    /** The time after which either side closes a connection on which nothing arrives. */
    static final int SILENCE_MILLIS = 30_000;

    private PeerProtocol() {}
}
