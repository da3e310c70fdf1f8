package org.gridspace.wire;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Encodes values into a growing byte array. The wire format and the storage format share this encoding for everything
 * except strings. The output is deterministic, and {@link ByteReader} decodes it. Confined to one thread at a time.
 */
public abstract class ByteWriter {
    private static final int MAX_NUMBER_BYTES = 10;
    /** Room for the fields that follow a large value, which would otherwise double the array. */
    private static final int SPARE_BYTES = 256;

    private byte[] bytes;
    private int size;

    /** Creates an empty writer with the given initial capacity in bytes. */
    protected ByteWriter(int capacity) {
        bytes = new byte[Math.max(16, capacity)];
    }

    /** Returns the number of bytes written. */
    public final int size() {
        return size;
    }

    /** Returns a copy of the bytes written. */
    public final byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    /** Returns the bytes written without copying them. The buffer is valid until the next write. */
    public final ByteBuffer view() {
        return ByteBuffer.wrap(bytes, 0, size);
    }

    /** Writes the contents to a stream and clears this writer. */
    public final void moveTo(OutputStream out) throws IOException {
        out.write(bytes, 0, size);
        size = 0;
    }

    /** Discards the bytes written and shrinks the array if it has grown beyond {@code keptCapacity}. */
    public final void reset(int keptCapacity) {
        size = 0;
        if (bytes.length > keptCapacity) {
            bytes = new byte[keptCapacity];
        }
    }

    /** Moves the write position back to an earlier position, or forward again to one that was already reached. */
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

    /**
     * Writes a number as unsigned LEB128 in its shortest form, in 1 to 10 bytes. A negative value is treated as
     * unsigned.
     */
    public void number(long value) {
        ensure(MAX_NUMBER_BYTES);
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

    /** Writes a count, followed by the numbers. */
    public final void numbers(long[] values) {
        number(values.length);
        for (long value : values) {
            number(value);
        }
    }

    /** Writes a boolean as 1 or 0. */
    public final void flag(boolean value) {
        u8(value ? 1 : 0);
    }

    /** Writes the ordinal of an enum constant. */
    public final void constant(Enum<?> value) {
        u8(value.ordinal());
    }

    /** Writes a length-prefixed byte string. */
    public final void bytes(byte[] value) {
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
            long wanted = Math.max(size + (long) more + SPARE_BYTES, bytes.length * 2L);
            bytes = Arrays.copyOf(bytes, (int) Math.min(Integer.MAX_VALUE - 8, wanted));
        }
    }
}
