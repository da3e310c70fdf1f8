package org.gridspace.disk;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** The characters of a file, however an editor has saved it. No state. */
public final class SavedText {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private SavedText() {}

    /** Without a byte order mark, and with lines that end as on Linux. */
    public static String of(byte[] bytes) {
        String text = decode(bytes).replace("\r\n", "\n").replace('\r', '\n');
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }

    /** UTF-16 is known by its mark or by its zeros; what isn't UTF-8 either is Latin-1, which everything can be. */
    private static String decode(byte[] bytes) {
        int first = bytes.length > 1 ? (bytes[0] & 0xff) << 8 | bytes[1] & 0xff : 0;
        if (first == 0xFFFE || first != 0 && (first & 0xff) == 0) {
            return new String(bytes, StandardCharsets.UTF_16LE);
        }
        if (first == 0xFEFF || first != 0 && first >> 8 == 0) {
            return new String(bytes, StandardCharsets.UTF_16BE);
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }
}
