package org.gridspace.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads the encoding of {@link ByteWriter} from a slice of a byte array. Never allocates memory for a length or count
 * before checking that enough input follows. Confined to one thread.
 *
 * @param <E> the exception that is thrown for malformed input
 */
public abstract class ByteReader<E extends IOException> {
    private final byte[] bytes;
    private final int end;
    private int position;

    /**
     * Creates a reader for {@code length} bytes from {@code offset}. The array is not copied and must not change during
     * use.
     */
    protected ByteReader(byte[] bytes, int offset, int length) {
        this.bytes = bytes;
        this.position = offset;
        this.end = offset + length;
    }

    /** Creates the exception for malformed input just before the current position. */
    public abstract E malformed(String reason);

    /** Returns the number of unread bytes. */
    public final int remaining() {
        return end - position;
    }

    /** Checks that all input has been read. */
    public final void finish() throws E {
        if (position != end) {
            throw malformed(remaining() + " unexpected trailing bytes");
        }
    }

    /** Returns the next byte without consuming it. */
    public final int peek() throws E {
        require(1);
        return bytes[position] & 0xff;
    }

    /** Reads one unsigned byte. */
    public final int u8() throws E {
        require(1);
        return bytes[position++] & 0xff;
    }

    /** Reads two bytes in big-endian order. */
    public final int u16() throws E {
        return (int) fixed(Short.BYTES);
    }

    /** Reads four bytes in big-endian order. */
    public final int u32() throws E {
        return (int) fixed(Integer.BYTES);
    }

    /** Reads eight bytes in big-endian order. */
    public final long u64() throws E {
        return fixed(Long.BYTES);
    }

    /** Reads an unsigned LEB128 number of up to 64 bits, which must be in its shortest form. */
    public long number() throws E {
        return position < end && bytes[position] >= 0 ? bytes[position++] : longerNumber();
    }

    private long longerNumber() throws E {
        long value = 0;
        int shift = 0;
        int at = position;
        int b;
        do {
            if (at >= end) {
                position = at;
                throw malformed("unexpected end of input");
            }
            b = bytes[at++] & 0xff;
            if (shift == 63 && b > 1) {
                position = at;
                throw malformed("a number has more than 64 bits");
            }
            value |= (long) (b & 0x7f) << shift;
            shift += 7;
        } while (b > 0x7f);
        position = at;
        if (b == 0 && shift > 7) {
            throw malformed("a number is not in its shortest form");
        }
        return value;
    }

    /** Reads a number from 0 to {@code max}. {@code what} names the value in error messages. */
    public final int number(int max, String what) throws E {
        long value = number();
        if (value < 0 || value > max) {
            throw malformed(what + ": " + Long.toUnsignedString(value) + " exceeds the maximum of " + max);
        }
        return (int) value;
    }

    /**
     * Reads a count of at most {@code max} items and checks that at least {@code minBytes} per item follow, so that a
     * forged count cannot cause a large allocation.
     */
    public final int count(int max, int minBytes, String what) throws E {
        int count = number(max, what);
        if ((long) count * minBytes > remaining()) {
            throw malformed(what + ": a count of " + count + " exceeds the remaining input");
        }
        return count;
    }

    /** Reads a count of at most {@code max}, followed by that many numbers. */
    public final long[] numbers(int max, String what) throws E {
        long[] values = new long[count(max, 1, what)];
        for (int i = 0; i < values.length; i++) {
            values[i] = number();
        }
        return values;
    }

    /** Reads a boolean. */
    public final boolean flag() throws E {
        int value = u8();
        if (value > 1) {
            throw malformed("a boolean is neither 0 nor 1");
        }
        return value == 1;
    }

    /** Reads an enum constant by its ordinal. */
    public final <C extends Enum<C>> C constant(C[] all) throws E {
        int ordinal = u8();
        if (ordinal >= all.length) {
            throw malformed("unknown " + all[0].getDeclaringClass().getSimpleName() + " ordinal " + ordinal);
        }
        return all[ordinal];
    }

    /** Reads a length-prefixed byte string of at most {@code max} bytes. */
    public final byte[] bytes(int max, String what) throws E {
        int length = number(max, what);
        require(length);
        position += length;
        return Arrays.copyOfRange(bytes, position - length, position);
    }

    /** Consumes the next bytes and returns them without copying. */
    public final ByteBuffer view(int length) throws E {
        require(length);
        position += length;
        return ByteBuffer.wrap(bytes, position - length, length);
    }

    private long fixed(int length) throws E {
        require(length);
        long value = 0;
        for (int i = 0; i < length; i++) {
            value = value << Byte.SIZE | bytes[position++] & 0xff;
        }
        return value;
    }

    /** Checks that at least {@code length} bytes remain. */
    protected final void require(int length) throws E {
        if (length > remaining()) {
            throw malformed("unexpected end of input");
        }
    }
}
