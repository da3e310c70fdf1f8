package org.gridspace.wire;

import java.util.UUID;
import org.gridspace.keys.PlaintextRejection;

/**
 * The first message that a server sends on a connection, in response to a {@link ClientPreface}.
 *
 * @param version the protocol version to use; 0 if there is no common version, in which case the server closes the
 *     connection
 * @param maxFrameBytes the maximum frame size that the server accepts
 * @param maxEntryBytes the maximum entry size that the server accepts
 * @param spaceId the ID of the space
 */
public record ServerPreface(int version, int maxFrameBytes, int maxEntryBytes, UUID spaceId) {
    /** Size of the preface in bytes. */
    public static final int BYTES = 32;

    static final int MAGIC = 'G' << 24 | 'S' << 16 | 'P' << 8 | 'S';

    /** Appends the preface's bytes. */
    public void write(WireWriter out) {
        out.u32(MAGIC);
        out.u16(version);
        out.u16(0);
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
        int version = in.u16();
        if (in.u16() != 0) {
            throw new WireFormatException(
                    "the server's first message has protocol flags that this release does not know");
        }
        var preface = new ServerPreface(version, in.u32(), in.u32(), new UUID(in.u64(), in.u64()));
        in.finish();
        return preface;
    }
}
