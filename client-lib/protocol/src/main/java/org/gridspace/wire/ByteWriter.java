package org.gridspace.wire;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A growing byte array: what messages and stored bytes have in common, which is all but their strings. The same calls always give the same
 * bytes, and a {@link ByteReader} reads them back. Confined to one thread at a time.
 */
public abstract class ByteWriter {
    private static final int MOST_NUMBER_BYTES = 10;

    private byte[] bytes;
    private int size;

    /** An empty one with room for this many bytes. */
    protected ByteWriter(int capacity) {
        bytes = new byte[Math.max(16, capacity)];
    }

    /** How many bytes have been written. */
    public final int size() {
        return size;
    }

    /** A copy of what has been written. */
    public final byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    /** What has been written, without a copy: valid until the next write. */
    public final ByteBuffer view() {
        return ByteBuffer.wrap(bytes, 0, size);
    }

    /** Hands on what has been written, and forgets it. */
    public final void moveTo(OutputStream out) throws IOException {
        out.write(bytes, 0, size);
        size = 0;
    }

    /** Forgets what has been written. */
    public final void clear() {
        size = 0;
    }

    /** The same, and the array too if it has grown beyond {@code keptCapacity}. */
    public final void reset(int keptCapacity) {
        size = 0;
        if (bytes.length > keptCapacity) {
            bytes = new byte[keptCapacity];
        }
    }

    /** Goes on at an earlier size, or at one that it has had since. */
    final void seek(int position) {
        size = position;
    }

    /** Writes one byte. */
    public final void u8(int value) {
        ensure(1);
        bytes[size++] = (byte) value;
    }

    /** Writes two bytes, most significant first. */
    public final void u16(int value) {
        fixed(value, Short.BYTES);
    }

    /** Writes four bytes, most significant first. */
    public final void u32(int value) {
        fixed(value, Integer.BYTES);
    }

    /** Writes eight bytes, most significant first. */
    public final void u64(long value) {
        fixed(value, Long.BYTES);
    }

    /** Writes a number as unsigned LEB128 in its shortest form, 1 to 10 bytes; one below 0 counts as above all others. */
    public void number(long value) {
        ensure(MOST_NUMBER_BYTES);
        byte[] into = bytes;
        int at = size;
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            into[at++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        into[at] = (byte) rest;
        size = at + 1;
    }

    /** Writes a count and so many numbers. */
    public final void numbers(long[] values) {
        number(values.length);
        for (long value : values) {
            number(value);
        }
    }

    /** Writes 1 or 0. */
    public final void flag(boolean value) {
        u8(value ? 1 : 0);
    }

    /** Writes the place of a constant in its enum. */
    public final void constant(Enum<?> value) {
        u8(value.ordinal());
    }

    /** Writes a length and that many bytes. */
    protected final void bytes(byte[] value) {
        number(value.length);
        ensure(value.length);
        System.arraycopy(value, 0, bytes, size, value.length);
        size += value.length;
    }

    private void fixed(long value, int length) {
        ensure(length);
        for (int shift = (length - 1) * Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            bytes[size++] = (byte) (value >>> shift);
        }
    }

    private void ensure(int more) {
        if (more > bytes.length - size) {
            long wanted = Math.max(size + (long) more, bytes.length * 2L);
            bytes = Arrays.copyOf(bytes, (int) Math.min(Integer.MAX_VALUE - 8, wanted));
        }
    }
}
