package org.gridspace.vocabulary.heap;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.LongPredicate;

/**
 * Encodes and decodes references between the nodes (objects and arrays) of a shared heap. A slot is one field or array
 * element, and references are the only slot contents that the space interprets. A slot that refers to an array or
 * object starts with a tag byte and the node ID. A slot with a serialized value lists the IDs of the shared objects in
 * that value in a trailer, which deserializers ignore. Stateless.
 */
public final class HeapReference {
    /** Tag of a slot that refers to an array. */
    public static final byte ARRAY = 1;

    /** Tag of a slot that refers to an object. */
    public static final byte OBJECT = 2;

    /** Tag of a slot that contains a serialized value. */
    public static final byte VALUE = 6;

    private static final int BYTES = 1 + Long.BYTES;

    /** Magic number at the end of a trailer, after the node IDs and their count. */
    private static final long TRAILER_MAGIC = 0x8f3a_52ef_6c1d_b907L;

    private static final int TRAILER_BYTES = Integer.BYTES + Long.BYTES;

    private HeapReference() {}

    /** Encodes a slot that refers to the array with the given ID. */
    public static byte[] toArray(long node) {
        return ByteBuffer.allocate(BYTES).put(ARRAY).putLong(node).array();
    }

    /** Returns whether a slot refers to an array. */
    public static boolean isArrayReference(byte[] slot) {
        return slot.length == BYTES && slot[0] == ARRAY;
    }

    /** Returns the node ID in a slot that refers to an {@linkplain #isArrayReference array} or an object. */
    public static long node(byte[] slot) {
        return ByteBuffer.wrap(slot, 1, Long.BYTES).getLong();
    }

    /** Encodes a slot with a serialized value that contains the shared objects with the given IDs. */
    public static byte[] value(byte[] serialized, long[] objects) {
        boolean hasTrailer = objects.length > 0 || endsWithTrailerMagic(serialized);
        int end = hasTrailer ? objects.length * Long.BYTES + TRAILER_BYTES : 0;
        ByteBuffer slot =
                ByteBuffer.allocate(1 + serialized.length + end).put(VALUE).put(serialized);
        for (long object : objects) {
            slot.putLong(object);
        }
        return (hasTrailer ? slot.putInt(objects.length).putLong(TRAILER_MAGIC) : slot).array();
    }

    /** Returns the serialized value in a slot, without the tag and trailer. */
    public static byte[] serialized(byte[] slot) {
        return Arrays.copyOfRange(slot, 1, endOfValue(slot));
    }

    /** Returns whether all node IDs that a slot refers to satisfy a predicate. Accepts arbitrary bytes. */
    public static boolean allReferencesMatch(byte[] slot, LongPredicate test) {
        if (isArrayReference(slot) || slot.length >= BYTES && slot[0] == OBJECT) {
            return test.test(node(slot));
        } else if (slot.length == 0 || slot[0] != VALUE) {
            return true;
        }
        for (int at = endOfValue(slot); at < slot.length - TRAILER_BYTES; at += Long.BYTES) {
            if (!test.test(ByteBuffer.wrap(slot).getLong(at))) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a slot refers to any node. */
    public static boolean hasReferences(byte[] slot) {
        return !allReferencesMatch(slot, node -> false);
    }

    private static int endOfValue(byte[] slot) {
        if (slot.length <= TRAILER_BYTES || !endsWithTrailerMagic(slot)) {
            return slot.length;
        }
        long count = Integer.toUnsignedLong(ByteBuffer.wrap(slot).getInt(slot.length - TRAILER_BYTES));
        long end = slot.length - TRAILER_BYTES - count * Long.BYTES;
        return end < 1 ? slot.length : (int) end;
    }

    private static boolean endsWithTrailerMagic(byte[] bytes) {
        return bytes.length >= Long.BYTES && ByteBuffer.wrap(bytes).getLong(bytes.length - Long.BYTES) == TRAILER_MAGIC;
    }
}
