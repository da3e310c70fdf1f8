package org.gridspace.wire;

import java.util.UUID;

/**
 * The first message that a client sends on a connection, to negotiate the protocol version. It is followed by the ID of
 * the requested space, in {@value #SPACE_BYTES} bytes.
 *
 * @param lowestVersion the oldest protocol version that the host may offer. This release names the first version and checks
 *     the offer itself, because a host of the previous release says which space it has only if it can make an offer
 * @param highestVersion the newest protocol version that the client supports
 * @param maxFrameBytes the maximum frame size that the client accepts
 * @param flags 0, {@link #FOR_CHUNKS}, or that flag combined with {@link #FROM_HOST}
 */
public record ClientPreface(int lowestVersion, int highestVersion, int maxFrameBytes, int flags) {
    /**
     * Flag for a connection that carries only {@link ChunkRequest} messages and needs no session. Every host of the
     * space serves such connections, not only the leader.
     */
    public static final int FOR_CHUNKS = 1;

    /** Flag for a client that is another host of the space. Its chunk requests are not forwarded to other hosts. */
    public static final int FROM_HOST = 2;

    /** Size of the preface in bytes. */
    public static final int BYTES = 16;

    /** Size in bytes of the space ID that follows the preface. */
    public static final int SPACE_BYTES = 16;

    static final int MAGIC = 'G' << 24 | 'S' << 16 | 'P' << 8 | 'C';

    /** Creates a preface for a session connection. */
    public ClientPreface(int lowestVersion, int highestVersion, int maxFrameBytes) {
        this(lowestVersion, highestVersion, maxFrameBytes, 0);
    }

    /** Returns the preface that this release sends on a session connection. */
    public static ClientPreface current() {
        return new ClientPreface(WireLimits.FIRST_VERSION, WireLimits.VERSION, WireLimits.FRAME_BYTES);
    }

    /** Returns the preface that this release sends on a chunk connection. */
    public static ClientPreface forChunks(boolean fromHost) {
        int flags = fromHost ? FOR_CHUNKS | FROM_HOST : FOR_CHUNKS;
        return new ClientPreface(WireLimits.FIRST_VERSION, WireLimits.VERSION, WireLimits.FRAME_BYTES, flags);
    }

    /** Returns whether all the given flags are set. */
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

    /** Appends the space ID that follows a preface. */
    public static void writeSpace(UUID spaceId, WireWriter out) {
        out.u64(spaceId.getMostSignificantBits());
        out.u64(spaceId.getLeastSignificantBits());
    }

    /** Reads a space ID of {@value #SPACE_BYTES} bytes. */
    public static UUID readSpace(WireReader in) throws WireFormatException {
        var spaceId = new UUID(in.u64(), in.u64());
        in.finish();
        return spaceId;
    }

    /** Reads a preface of {@value #BYTES} bytes. */
    public static ClientPreface read(WireReader in) throws WireFormatException {
        if (in.u32() != MAGIC) {
            throw new WireFormatException("the peer is not a Gridspace client");
        }
        var preface = new ClientPreface(in.u16(), in.u16(), in.u32(), in.u32());
        boolean known = preface.flags == 0 || (preface.flags | FROM_HOST) == (FOR_CHUNKS | FROM_HOST);
        if (!known) {
            throw new WireFormatException(
                    "the client's first message has protocol flags that this release does not know");
        }
        in.finish();
        if (preface.maxFrameBytes < WireLimits.FRAME_BYTES) {
            throw new WireFormatException(
                    "the client's maximum frame size of " + preface.maxFrameBytes + " bytes is too small");
        }
        return preface;
    }

    /**
     * Returns the newest protocol version that both sides support, or 0 if there is none.
     *
     * @param version the protocol version of the space
     */
    public int commonVersion(int version) {
        return lowestVersion <= version ? Math.min(highestVersion, version) : 0;
    }
}
