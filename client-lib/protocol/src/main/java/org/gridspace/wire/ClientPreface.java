package org.gridspace.wire;

import java.util.UUID;

/**
 * The first bytes from a client; the identity of the space that it wants follows, in {@value #SPACE_BYTES} bytes.
 *
 * @param lowestVersion the oldest version that it speaks
 * @param highestVersion the newest version that it speaks
 * @param maxFrameBytes the longest frame that it accepts
 * @param flags 0, {@link #FOR_PIECES}, or that and {@link #OF_A_HOST}
 */
public record ClientPreface(int lowestVersion, int highestVersion, int maxFrameBytes, int flags) {
    /**
     * The connection is for {@link PieceRequest} only, and needs no session: each host of the space serves it, whichever leads. Spaces know it since version 2.
     */
    public static final int FOR_PIECES = 1;

    /** The client is another host of the space: what it says about pieces isn't handed on. */
    public static final int OF_A_HOST = 2;

    /** How long it is. */
    public static final int BYTES = 16;

    /** How long the space's identity after it is. */
    public static final int SPACE_BYTES = 16;

    static final int MAGIC = 'G' << 24 | 'S' << 16 | 'P' << 8 | 'C';

    /** One for a session. */
    public ClientPreface(int lowestVersion, int highestVersion, int maxFrameBytes) {
        this(lowestVersion, highestVersion, maxFrameBytes, 0);
    }

    /** What this version of the library says. */
    public static ClientPreface current() {
        return new ClientPreface(WireLimits.OLDEST_VERSION, WireLimits.VERSION, WireLimits.FRAME_BYTES);
    }

    /** What this version of the library says on a connection for pieces. */
    public static ClientPreface forPieces(boolean ofHost) {
        int flags = ofHost ? FOR_PIECES | OF_A_HOST : FOR_PIECES;
        return new ClientPreface(WireLimits.OLDEST_VERSION, WireLimits.VERSION, WireLimits.FRAME_BYTES, flags);
    }

    /** Whether it has all of these flags. */
    public boolean has(int wanted) {
        return (flags & wanted) == wanted;
    }

    /** Appends the preface's bytes. */
    public void write(WireWriter out) {
        out.u32(MAGIC);
        out.u16(lowestVersion);
        out.u16(highestVersion);
        out.u32(maxFrameBytes);
        out.u32(flags);
    }

    /** Appends the identity that follows a preface. */
    public static void writeSpace(UUID spaceId, WireWriter out) {
        out.u64(spaceId.getMostSignificantBits());
        out.u64(spaceId.getLeastSignificantBits());
    }

    /** Reads {@value #SPACE_BYTES} bytes. */
    public static UUID readSpace(WireReader in) throws WireFormatException {
        var spaceId = new UUID(in.u64(), in.u64());
        in.finish();
        return spaceId;
    }

    /** Reads {@value #BYTES} bytes. */
    public static ClientPreface read(WireReader in) throws WireFormatException {
        if (in.u32() != MAGIC) {
            throw new WireFormatException("the first bytes are not those of a Gridspace client");
        }
        var preface = new ClientPreface(in.u16(), in.u16(), in.u32(), in.u32());
        boolean known = preface.flags == 0 || (preface.flags | OF_A_HOST) == (FOR_PIECES | OF_A_HOST);
        if (!known) {
            throw new WireFormatException("unknown flags in the client's preface");
        }
        in.finish();
        if (preface.maxFrameBytes < WireLimits.FRAME_BYTES) {
            throw new WireFormatException("the client accepts frames of " + preface.maxFrameBytes + " bytes only");
        }
        return preface;
    }

    /**
     * The newest version that both sides speak, or 0.
     *
     * @param version that of the space
     */
    public int commonVersion(int version) {
        return lowestVersion <= version && highestVersion >= WireLimits.OLDEST_VERSION
                ? Math.min(highestVersion, version)
                : 0;
    }
}
