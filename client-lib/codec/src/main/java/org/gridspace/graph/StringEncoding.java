package org.gridspace.graph;

import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads and writes strings with arbitrary characters. Buffers grow only as data arrives, regardless of the length that
 * the stream declares. Stateless.
 */
final class StringEncoding {
    private static final int CHUNK = 1 << 16;

    private StringEncoding() {}

    /** Writes a string. The header is twice the length, plus one if the string has characters outside Latin-1. */
    static void write(Output out, String text) {
        int length = text.length();
        if (isLatin(text)) {
            out.writeVarLong((long) length << 1, true);
            out.writeBytes(text.getBytes(StandardCharsets.ISO_8859_1));
        } else {
            out.writeVarLong((long) length << 1 | 1, true);
            for (int i = 0; i < length; i++) {
                out.writeVarInt(text.charAt(i), true);
            }
        }
    }

    private static boolean isLatin(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0xff) {
                return false;
            }
        }
        return true;
    }

    static String read(Input in) {
        long announced = in.readVarLong(true);
        int length = length(announced >>> 1);
        if ((announced & 1) == 0) {
            return new String(bytes(in, length), StandardCharsets.ISO_8859_1);
        }
        StringBuilder text = new StringBuilder(Math.min(length, CHUNK));
        for (int i = 0; i < length; i++) {
            text.append((char) in.readVarInt(true));
        }
        return text.toString();
    }

    /** Validates a length that was read from the stream. */
    static int length(long announced) {
        if (announced < 0 || announced > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("the serialized data is malformed: invalid length " + announced);
        }
        return (int) announced;
    }

    /** Reads the given number of bytes. */
    static byte[] bytes(Input in, int length) {
        byte[] bytes = new byte[Math.min(length, CHUNK)];
        int read = 0;
        while (read < length) {
            if (read == bytes.length) {
                bytes = Arrays.copyOf(bytes, (int) Math.min(length, 2L * read));
            }
            in.readBytes(bytes, read, bytes.length - read);
            read = bytes.length;
        }
        return bytes;
    }
}
