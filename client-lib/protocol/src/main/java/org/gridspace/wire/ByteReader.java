package org.gridspace.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads what a {@link ByteWriter} wrote, from a slice of a byte array. Nothing is allocated before the bytes that justify it are known to be
 * there. Confined to one thread.
 *
 * @param <E> what is thrown about bytes that aren't as they should be
 */
public abstract class ByteReader<E extends IOException> {
    private final byte[] bytes;
    private final int end;
    private int at;

    /** Reads {@code length} bytes from {@code offset}; the array is not copied and must not change meanwhile. */
    protected ByteReader(byte[] bytes, int offset, int length) {
        this.bytes = bytes;
        this.at = offset;
        this.end = offset + length;
    }

    /** What to throw about the bytes just before here. */
    public abstract E wrong(String reason);

    /** How many bytes are left. */
    public final int remaining() {
        return end - at;
    }

    /** Checks that nothing is left. */
    public final void finish() throws E {
        if (at != end) {
            throw wrong(remaining() + " bytes too many");
        }
    }

    /** The next byte, which stays unread. */
    public final int peek() throws E {
        require(1);
        return bytes[at] & 0xff;
    }

    /** The next byte. */
    public final int u8() throws E {
        require(1);
        return bytes[at++] & 0xff;
    }

    /** The next two bytes, most significant first. */
    public final int u16() throws E {
        return (int) fixed(Short.BYTES);
    }

    /** The next four bytes, most significant first. */
    public final int u32() throws E {
        return (int) fixed(Integer.BYTES);
    }

    /** The next eight bytes, most significant first. */
    public final long u64() throws E {
        return fixed(Long.BYTES);
    }

    /** A number of 64 bits in its shortest form. */
    public long number() throws E {
        return at < end && bytes[at] >= 0 ? bytes[at++] : longerNumber();
    }

    private long longerNumber() throws E {
        long value = 0;
        int shift = 0;
        int b;
        do {
            b = u8();
            if (shift == 63 && b > 1) {
                throw wrong("a number of more than 64 bits");
            }
            value |= (long) (b & 0x7f) << shift;
            shift += 7;
        } while (b > 0x7f);
        if (b == 0 && shift > 7) {
            throw wrong("a number that is not in its shortest form");
        }
        return value;
    }

    /** A number from 0 to {@code most}. */
    public final int number(int most, String what) throws E {
        long value = number();
        if (value < 0 || value > most) {
            throw wrong(what + ": " + Long.toUnsignedString(value) + " is more than " + most);
        }
        return (int) value;
    }

    /** A count of at most so many things that take {@code minBytes} or more each, so that a count alone never makes anybody allocate. */
    public final int count(int most, int minBytes, String what) throws E {
        int count = number(most, what);
        if ((long) count * minBytes > remaining()) {
            throw wrong(what + ": " + count + " don't fit into what follows");
        }
        return count;
    }

    /** A count of at most so many numbers, and these. */
    public final long[] numbers(int most, String what) throws E {
        long[] values = new long[count(most, 1, what)];
        for (int i = 0; i < values.length; i++) {
            values[i] = number();
        }
        return values;
    }

    /** Whether it is so. */
    public final boolean flag() throws E {
        int value = u8();
        if (value > 1) {
            throw wrong("neither yes nor no");
        }
        return value == 1;
    }

    /** One of these constants. */
    public final <C extends Enum<C>> C constant(C[] all) throws E {
        int ordinal = u8();
        if (ordinal >= all.length) {
            throw wrong("no " + all[0].getDeclaringClass().getSimpleName() + " has the number " + ordinal);
        }
        return all[ordinal];
    }

    /** A byte string of at most so many bytes. */
    public final byte[] bytes(int most, String what) throws E {
        int length = number(most, what);
        require(length);
        at += length;
        return Arrays.copyOfRange(bytes, at - length, at);
    }

    /** The next bytes where they lie; they are skipped. */
    public final ByteBuffer view(int length) throws E {
        require(length);
        at += length;
        return ByteBuffer.wrap(bytes, at - length, length);
    }

    private long fixed(int length) throws E {
        require(length);
        long value = 0;
        for (int i = 0; i < length; i++) {
            value = value << Byte.SIZE | bytes[at++] & 0xff;
        }
        return value;
    }

    /** Checks that so many bytes follow. */
    protected final void require(int length) throws E {
        if (length > remaining()) {
            throw wrong("the bytes end too early");
        }
    }
}
