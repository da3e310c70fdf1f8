package org.gridspace.server.engine.session;

/**
 * Issues fencing tokens, the increasing numbers that identify each acquisition of a lock. Tokens are derived from the
 * space's clock, so they keep increasing even if the counter's state is lost. See {@code docs/internals/locks.md}.
 * Confined to the engine thread.
 */
public final class FencingTokenCounter {
    /** The space time is shifted left by this many bits, which leaves 1,024 tokens per millisecond. */
    private static final int BITS_PER_MILLI = 10;

    private long last;

    /**
     * Issues a token that is greater than every earlier token, even tokens that the space issued at an earlier time and
     * has since lost.
     */
    public long next(long nowMillis) {
        last = Math.max(last + 1, minTokenAt(nowMillis));
        return last;
    }

    /** Returns the smallest token that can be issued at the given time. */
    public static long minTokenAt(long nowMillis) {
        return nowMillis > Long.MAX_VALUE >> BITS_PER_MILLI ? 0 : nowMillis << BITS_PER_MILLI;
    }

    /** Returns the last token that was issued. */
    public long last() {
        return last;
    }

    /** Restores the last issued token from a snapshot. */
    public void resume(long token) {
        last = token;
    }
}
