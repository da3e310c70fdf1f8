package org.gridspace.vocabulary.heap;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.LongPredicate;

/**
 * Slots that refer to nodes of the same heap, which is all that the space looks for in slots. One that refers to an array or an object begins with a byte that says so, and the node's number. A value
 * has the numbers of the objects in it at its end, where readers of values don't look. No state.
 */
public final class HeapReference {
    /** The first byte of a slot that refers to an array. */
    public static final byte MARK = 1;

    /** The first byte of one that refers to an object. */
    public static final byte OBJECT = 2;

    /** The first byte of one with a serialized value. */
    public static final byte VALUE = 6;

    private static final int BYTES = 1 + Long.BYTES;

    /** The last bytes of a value that has numbers, after how many these are. */
    private static final long NUMBERS = 0x8f3a_52ef_6c1d_b907L;

    private static final int END_BYTES = Integer.BYTES + Long.BYTES;

    private HeapReference() {}

    /** A slot that refers to the array of this number. */
    public static byte[] to(long node) {
        return ByteBuffer.allocate(BYTES).put(MARK).putLong(node).array();
    }

    /** Whether a slot refers to an array. */
    public static boolean is(byte[] slot) {
        return slot.length == BYTES && slot[0] == MARK;
    }

    /** To which, if it {@linkplain #is does}. */
    public static long node(byte[] slot) {
        return ByteBuffer.wrap(slot, 1, Long.BYTES).getLong();
    }

    /** A slot with a serialized value, in which there are the objects of these numbers. */
    public static byte[] value(byte[] serialized, long[] objects) {
        boolean hasEnd = objects.length > 0 || endsAsNumbersDo(serialized);
        int end = hasEnd ? objects.length * Long.BYTES + END_BYTES : 0;
        ByteBuffer slot =
                ByteBuffer.allocate(1 + serialized.length + end).put(VALUE).put(serialized);
        for (long object : objects) {
            slot.putLong(object);
        }
        return (hasEnd ? slot.putInt(objects.length).putLong(NUMBERS) : slot).array();
    }

    /** What such a slot was made of. */
    public static byte[] serialized(byte[] slot) {
        return Arrays.copyOfRange(slot, 1, endOfValue(slot));
    }

    /** Whether something holds for the numbers of all nodes that a slot refers to, whatever its bytes are. */
    public static boolean all(byte[] slot, LongPredicate test) {
        if (is(slot) || slot.length >= BYTES && slot[0] == OBJECT) {
            return test.test(node(slot));
        } else if (slot.length == 0 || slot[0] != VALUE) {
            return true;
        }
        for (int at = endOfValue(slot); at < slot.length - END_BYTES; at += Long.BYTES) {
            if (!test.test(ByteBuffer.wrap(slot).getLong(at))) {
                return false;
            }
        }
        return true;
    }

    /** Whether a slot refers to any node. */
    public static boolean any(byte[] slot) {
        return !all(slot, node -> false);
    }

    private static int endOfValue(byte[] slot) {
        if (slot.length <= END_BYTES || !endsAsNumbersDo(slot)) {
            return slot.length;
        }
        long count = Integer.toUnsignedLong(ByteBuffer.wrap(slot).getInt(slot.length - END_BYTES));
        long end = slot.length - END_BYTES - count * Long.BYTES;
        return end < 1 ? slot.length : (int) end;
    }

    private static boolean endsAsNumbersDo(byte[] bytes) {
        return bytes.length >= Long.BYTES && ByteBuffer.wrap(bytes).getLong(bytes.length - Long.BYTES) == NUMBERS;
    }
}
