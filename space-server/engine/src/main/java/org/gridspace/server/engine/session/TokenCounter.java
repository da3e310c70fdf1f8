package org.gridspace.server.engine.session;

/** Gives tokens that grow, whatever is forgotten. {@code docs/design/locks.md} has the reasons. Confined to the engine's thread. */
public final class TokenCounter {
    /** Tokens of one millisecond of space time are at least this far from those of the next. */
    private static final int BITS_A_MILLI = 10;

    private long last;

    /** A token greater than all before, and than all that a space that knew less had granted before this moment. */
    public long next(long nowMillis) {
        last = Math.max(last + 1, least(nowMillis));
        return last;
    }

    /** The least token of a moment. */
    public static long least(long nowMillis) {
        return nowMillis > Long.MAX_VALUE >> BITS_A_MILLI ? 0 : nowMillis << BITS_A_MILLI;
    }

    /** The last token that was granted. */
    public long last() {
        return last;
    }

    /** Goes on after this token, as it was when a picture of the space was taken. */
    public void resume(long token) {
        last = token;
    }
}
