package org.gridspace.graph;

import java.lang.reflect.Array;
import java.nio.ByteBuffer;

/**
 * Computes a fast 64-bit hash of primitive data, using the round function of xxHash64. Each step is a bijection, so a
 * change to one word always changes the hash; any other change alters the hash with a probability of about 1 -
 * 2<sup>-64</sup>. The hash never leaves the process and is not meant to resist an attacker. Stateless.
 */
final class Fingerprint {
    private static final long PRIME_1 = 0x9E3779B185EBCA87L;
    private static final long PRIME_2 = 0xC2B2AE3D27D4EB4FL;
    private static final int LANES = 4;

    /** Short loops are compiled sooner, and let the garbage collector stop the thread. */
    private static final int MAX_STEPS = 512;

    private Fingerprint() {}

    static long add(long hash, long word) {
        return Long.rotateLeft(hash + word * PRIME_2, 31) * PRIME_1;
    }

    /** Adds the elements of an array of primitives. */
    static long addArray(long start, Object array) {
        long at = UnsafeAccess.firstElementOffset(array);
        long end = at
                + (long) Array.getLength(array)
                        * PrimitiveArrayEncoding.size(array.getClass().getComponentType());
        long hash = start;
        long laneBytes = (end - at) / (LANES * Long.BYTES) * Long.BYTES;
        for (long done = 0; done < laneBytes; done += MAX_STEPS * Long.BYTES) {
            hash = addLanes(
                    hash, array, at + done, laneBytes, (int) Math.min(MAX_STEPS, (laneBytes - done) / Long.BYTES));
        }
        at += LANES * laneBytes;
        for (; end - at >= Long.BYTES; at += Long.BYTES) {
            hash = add(hash, UnsafeAccess.word(array, at));
        }
        for (; at < end; at++) {
            hash = add(hash, UnsafeAccess.number(array, at, 'B'));
        }
        return hash;
    }

    /** Hashes a piece of each quarter of an array, so that the processor loads and multiplies them in parallel. */
    private static long addLanes(long hash, Object array, long from, long laneBytes, int steps) {
        long first = PRIME_1;
        long second = PRIME_1;
        long third = PRIME_1;
        long fourth = PRIME_1;
        for (int i = 0; i < steps; i++) {
            long at = from + (long) i * Long.BYTES;
            first = add(first, UnsafeAccess.word(array, at));
            second = add(second, UnsafeAccess.word(array, at + laneBytes));
            third = add(third, UnsafeAccess.word(array, at + 2 * laneBytes));
            fourth = add(fourth, UnsafeAccess.word(array, at + 3 * laneBytes));
        }
        return add(add(add(add(hash, first), second), third), fourth);
    }

    /** Adds the whole content of a buffer, whatever its position and limit are. */
    static long addBuffer(long start, ByteBuffer buffer) {
        ByteBuffer all = buffer.duplicate().clear();
        long hash = start;
        while (all.hasRemaining()) {
            hash = add(hash, all.remaining() >= Long.BYTES ? all.getLong() : all.get());
        }
        return hash;
    }
}
