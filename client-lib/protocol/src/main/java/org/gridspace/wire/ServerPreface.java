package org.gridspace.wire;

import java.util.UUID;
import org.gridspace.keys.PlaintextRejection;

/**
 * The first message that a server sends on a connection, in response to a {@link ClientPreface}.
 *
 * @param version the protocol version to use; 0 if there is no common version, in which case the server closes the
 *     connection
 * @param newestVersion the newest protocol version that the host supports; 0 if the host or the client is older than
 *     {@link #NEWEST_VERSION_SINCE}
 * @param maxFrameBytes the maximum frame size that the server accepts
 * @param maxEntryBytes the maximum entry size that the server accepts
 * @param spaceId the ID of the space
 */
public record ServerPreface(int version, int newestVersion, int maxFrameBytes, int maxEntryBytes, UUID spaceId) {
    /** Size of the preface in bytes. */
    public static final int BYTES = 32;

    /** The first protocol version whose clients accept a {@link #newestVersion} other than 0. */
    public static final int NEWEST_VERSION_SINCE = 9;

    /** The ID with which a port answers that no longer serves any space of its own. */
    public static final UUID NO_SPACE = new UUID(0, 0);

    static final int MAGIC = 'G' << 24 | 'S' << 16 | 'P' << 8 | 'S';

    /** Returns the preface that this release sends to a client that supports the versions up to {@code clientVersion}. */
    public static ServerPreface current(int version, int clientVersion, UUID spaceId) {
        int newest = clientVersion >= NEWEST_VERSION_SINCE ? WireLimits.VERSION : 0;
        return new ServerPreface(version, newest, WireLimits.FRAME_BYTES, WireLimits.ENTRY_BYTES, spaceId);
    }

    /** Appends the preface's bytes. */
    public void write(WireWriter out) {
        out.u32(MAGIC);
        out.u16(version);
        out.u16(newestVersion);
        out.u32(maxFrameBytes);
        out.u32(maxEntryBytes);
        out.u64(spaceId.getMostSignificantBits());
        out.u64(spaceId.getLeastSignificantBits());
    }

    /** Reads a preface of {@value #BYTES} bytes. */
    public static ServerPreface read(WireReader in) throws WireFormatException {
        int magic = in.u32();
        if (magic != MAGIC) {
            throw new WireFormatException(
                    magic == PlaintextRejection.FIRST_BYTES
                            ? PlaintextRejection.REASON
                            : "the peer is not a Gridspace server");
        }
        var preface = new ServerPreface(in.u16(), in.u16(), in.u32(), in.u32(), new UUID(in.u64(), in.u64()));
        in.finish();
        return preface;
    }
}
