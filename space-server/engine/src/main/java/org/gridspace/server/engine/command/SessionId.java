package org.gridspace.server.engine.command;

/**
 * The 128-bit ID of a client's session. The client chooses it at random so that nobody else can guess it. In a secured
 * grid, the host derives the ID from the client's random value, and the upper half identifies the member.
 *
 * @param high the upper 64 bits
 * @param low the lower 64 bits
 */
public record SessionId(long high, long low) {
    private static final int PARTY_BITS = 40;
    private static final long PARTY_MARKER = 0x4d_3a71L;

    /**
     * Returns the party ID of the member with the given hash, which is never 0. A party consists of all sessions of one
     * member, and its ID is the upper half of their session IDs.
     */
    public static long party(long hash) {
        return PARTY_MARKER << PARTY_BITS | hash >>> Long.SIZE - PARTY_BITS;
    }

    /**
     * Returns the party to whose quota this session's data is charged, or 0 if there is none, as for an entirely random
     * session ID.
     */
    public long party() {
        return high >>> PARTY_BITS == PARTY_MARKER ? high : 0;
    }
}
