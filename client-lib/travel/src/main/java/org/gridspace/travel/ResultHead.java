package org.gridspace.travel;

import java.util.Arrays;

/** What a task's result begins with where its program's class path has travelled: a mark, and room for the proof that a worker of the program's own user has written it. No state. */
public final class ResultHead {
    /** How long it is. */
    public static final int BYTES = 36;
    /** Where the proof begins. */
    public static final int PROOF = 4;

    private static final byte[] MARK = {'G', 'R', 1, 0};

    private ResultHead() {}

    /** One without a proof. */
    public static byte[] blank() {
        return Arrays.copyOf(MARK, BYTES);
    }

    /** Whether a result has one; others are by Java serialization. */
    public static boolean isOn(byte[] result) {
        return result.length >= BYTES && Arrays.equals(result, 0, MARK.length, MARK, 0, MARK.length);
    }
}
