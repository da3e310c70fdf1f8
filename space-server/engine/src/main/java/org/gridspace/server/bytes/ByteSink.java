package org.gridspace.server.bytes;

import org.gridspace.wire.ByteWriter;

/** Writes bytes that are stored; {@link ByteSource} reads them back. Confined to one thread. */
public final class ByteSink extends ByteWriter {
    /** An empty sink with room for this many bytes. */
    public ByteSink(int capacity) {
        super(capacity);
    }

    /**
     * Writes a length and that many bytes.
     *
     * @throws IllegalArgumentException if there are more than {@code most}, so that nobody could read them back
     */
    public void bytes(byte[] value, int most) {
        requireAtMost(value.length, most);
        bytes(value);
    }

    /**
     * Writes a length in bytes and the characters, each 16-bit unit by itself as in UTF-8: every string has its own bytes, also
     * one that UTF-8 can't say.
     *
     * @throws IllegalArgumentException if there are more than {@code mostChars}
     */
    public void string(String value, int mostChars) {
        requireAtMost(value.length(), mostChars);
        int length = 0;
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            length += c < 0x80 ? 1 : c < 0x800 ? 2 : 3;
        }
        number(length);
        for (int i = 0; i < value.length(); i++) {
            unit(value.charAt(i));
        }
    }

    private void unit(char c) {
        if (c < 0x80) {
            u8(c);
            return;
        }
        if (c < 0x800) {
            u8(0xc0 | c >> 6);
        } else {
            u8(0xe0 | c >> 12);
            u8(0x80 | c >> 6 & 0x3f);
        }
        u8(0x80 | c & 0x3f);
    }

    private static void requireAtMost(int length, int most) {
        if (length > most) {
            throw new IllegalArgumentException(length + " are too many: at most " + most);
        }
    }
}
