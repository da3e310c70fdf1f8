package org.gridspace.server.engine.session;

import org.gridspace.server.engine.entries.FieldHash;

/**
 * Numbers as one scoped session sees them. The space counts its entries and transactions; whoever saw two of these counts would know how
 * much others did in between, and could name what he was never told of. So each scoped session sees them through a permutation of its own
 * (a Feistel network of four rounds, keyed with the space's secret), from which neither follows.
 */
final class ScopeNumbers {
    /** Answers "no such number". */
    static final long NONE = 0;

    private static final int ROUNDS = 4;

    private final FieldHash hash;
    private final long salt;
    private final int halfBits;
    private final long halfMask;

    /**
     * A permutation of the numbers from 1 on.
     *
     * @param hash keyed with what no client knows
     * @param salt tells it from all others
     * @param halfBits half of how many bits the numbers have, at most 31
     */
    ScopeNumbers(FieldHash hash, long salt, int halfBits) {
        this.hash = hash;
        this.salt = salt;
        this.halfBits = halfBits;
        this.halfMask = (1L << halfBits) - 1;
    }

    /** What the session is told instead of that number, which isn't 0. */
    long outward(long number) {
        long at = number;
        do {
            long left = at >>> halfBits;
            long right = at & halfMask;
            for (int i = 0; i < ROUNDS; i++) {
                long mixed = left ^ round(right, i);
                left = right;
                right = mixed;
            }
            at = left << halfBits | right;
        } while (at == NONE); // then 0 takes its turn, so that it never stands for anything
        return at;
    }

    /** The number that the session was told of as that one, or {@link #NONE}. */
    long inward(long number) {
        if (number <= 0 || number >>> 2 * halfBits != 0) {
            return NONE;
        }
        long at = number;
        do {
            long left = at >>> halfBits;
            long right = at & halfMask;
            for (int i = ROUNDS - 1; i >= 0; i--) {
                long mixed = right ^ round(left, i);
                right = left;
                left = mixed;
            }
            at = left << halfBits | right;
        } while (at == NONE);
        return at;
    }

    private long round(long half, int round) {
        return hash.of(half * ROUNDS + round, salt) & halfMask;
    }
}
