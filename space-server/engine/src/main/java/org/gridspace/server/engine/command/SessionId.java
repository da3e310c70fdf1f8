package org.gridspace.server.engine.command;

/**
 * The name of a client's session: 128 random bits that the client chose and that nobody else can guess, or what a host with keys makes of them.
 *
 * @param high the upper half
 * @param low the lower half
 */
public record SessionId(long high, long low) {
    private static final int PARTY_BITS = 40;
    private static final long MARK = 0x4d_3a71L;

    /** The number of the party that has this hash: the upper half of the name of each of its sessions. Never 0. */
    public static long party(long hash) {
        return MARK << PARTY_BITS | hash >>> Long.SIZE - PARTY_BITS;
    }

    /** To whom it is counted what this session keeps in the space; 0 for nobody, as with names that are all random. */
    public long party() {
        return high >>> PARTY_BITS == MARK ? high : 0;
    }
}
