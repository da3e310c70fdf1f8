package org.gridspace.server.engine.session;

import org.gridspace.server.engine.entries.FieldHash;

/**
 * Encrypts and decrypts the entry or transaction IDs that one scoped session (the restricted session of a task) sees.
 *
 * <p>The space issues these IDs sequentially. From two plain IDs, a session could tell how much other sessions did in
 * between, and could guess IDs that it was never given. Each scoped session therefore sees the IDs through its own
 * permutation: a four-round Feistel network keyed with the space's secret.
 */
final class ScopedIdCipher {
    /** Returned for a number that does not represent any ID. */
    static final long NONE = 0;

    private static final int ROUNDS = 4;

    private final FieldHash hash;
    private final long salt;
    private final int halfBits;
    private final long halfMask;

    /**
     * Creates a permutation of the positive IDs.
     *
     * @param hash a hash function keyed with a secret that no client knows
     * @param salt distinguishes this permutation from all others
     * @param halfBits half the number of bits in an ID, at most 31
     */
    ScopedIdCipher(FieldHash hash, long salt, int halfBits) {
        this.hash = hash;
        this.salt = salt;
        this.halfBits = halfBits;
        this.halfMask = (1L << halfBits) - 1;
    }

    /** Returns the encrypted ID that the session sees in place of {@code number}, which must not be 0. */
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
        } while (at == NONE); // encrypt again if the result is 0, so that 0 never represents an ID
        return at;
    }

    /** Decrypts an ID that the session has sent. Returns {@link #NONE} if it is out of range. */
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
