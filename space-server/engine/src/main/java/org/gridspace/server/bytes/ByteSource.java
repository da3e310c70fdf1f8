package org.gridspace.server.bytes;

import org.gridspace.wire.ByteReader;

/** Reads what {@link ByteSink} wrote, and says where something is wrong. Confined to one thread. */
public final class ByteSource extends ByteReader<MalformedBytesException> {
    /** What a problem behind the last byte is said to be at. */
    private final long end;

    /** Reads all of an array, which isn't copied and must not change meanwhile. */
    public ByteSource(byte[] bytes) {
        this(bytes, 0, bytes.length, 0);
    }

    /**
     * Reads a slice.
     *
     * @param bytes not copied; must not change meanwhile
     * @param offset where the slice begins
     * @param length how long it is
     * @param origin what a problem at its first byte is said to be at
     */
    public ByteSource(byte[] bytes, int offset, int length, long origin) {
        super(bytes, offset, length);
        this.end = origin + length;
    }

    /** Where the next byte is. */
    public long position() {
        return end - remaining();
    }

    @Override
    public MalformedBytesException wrong(String reason) {
        return new MalformedBytesException(reason, position());
    }

    /** A number of 32 bits, as {@link ByteSink#number} writes an {@code int}. */
    public int int32(String what) throws MalformedBytesException {
        long value = number();
        if (value != (int) value) {
            throw wrong(what + ": more than 32 bits");
        }
        return (int) value;
    }

    /** A count of things that take {@code minBytes} or more each. */
    public int count(int minBytes, String what) throws MalformedBytesException {
        return count(Integer.MAX_VALUE, minBytes, what);
    }

    /** So many numbers as there are. */
    public long[] numbers(String what) throws MalformedBytesException {
        return numbers(Integer.MAX_VALUE, what);
    }

    /** A string of at most so many 16-bit units. */
    public String string(int mostChars, String what) throws MalformedBytesException {
        int length = number((int) Math.min(Integer.MAX_VALUE, mostChars * 3L), what);
        require(length);
        int following = remaining() - length;
        var text = new StringBuilder(length);
        while (remaining() > following) {
            text.append(unit(following));
        }
        if (text.length() > mostChars) {
            throw wrong(what + ": more than " + mostChars + " characters");
        }
        return text.toString();
    }

    private char unit(int following) throws MalformedBytesException {
        int first = u8();
        if (first < 0x80) {
            return (char) first;
        }
        boolean two = (first & 0xe0) == 0xc0;
        if (!two && (first & 0xf0) != 0xe0) {
            throw wrong("not a character");
        }
        int value = two ? first & 0x1f : (first & 0xf) << 6 | continuation(following);
        value = value << 6 | continuation(following);
        if (value < (two ? 0x80 : 0x800)) {
            throw wrong("a character that is not in its shortest form");
        }
        return (char) value;
    }

    private int continuation(int following) throws MalformedBytesException {
        if (remaining() <= following || (peek() & 0xc0) != 0x80) {
            throw wrong("half a character");
        }
        return u8() & 0x3f;
    }
}
