package org.gridspace.console.each;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Converts and quotes arguments. A file name need not be UTF-8, so each byte that is not becomes a lone surrogate, and
 * reaches the shell as an escape. Stateless.
 */
final class ShellText {
    private static final int RAW = 0xdc00;
    private static final Pattern PLAIN = Pattern.compile("[-_.+a-zA-Z0-9/]+");
    private static final Pattern QUOTES = Pattern.compile("'+");

    private ShellText() {}

    static String decode(byte[] bytes) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) (RAW | in.get() & 0xff));
        }
        return out.flip().toString();
    }

    static byte[] encode(String text) {
        var bytes = new ByteArrayOutputStream();
        text.codePoints()
                .forEach(c -> bytes.writeBytes(
                        isRaw(c) ? new byte[] {(byte) c} : Character.toString(c).getBytes(StandardCharsets.UTF_8)));
        return bytes.toByteArray();
    }

    private static boolean isRaw(int character) {
        return (character & ~0xff) == RAW;
    }

    /** Returns one word for bash, quoted as GNU parallel does. */
    static String quote(String text) {
        if (text.isEmpty() || PLAIN.matcher(text).matches()) {
            return text.isEmpty() ? "''" : text;
        }
        var word = new StringBuilder("'");
        QUOTES.matcher(text)
                .replaceAll("'\"$0\"'")
                .codePoints()
                .forEach(c -> word.append(
                        isRaw(c) ? "'$'\\x" + Integer.toHexString(c & 0xff) + "''" : Character.toString(c)));
        word.append('\'');
        return word.substring(text.startsWith("'") ? 2 : 0, word.length() - (text.endsWith("'") ? 2 : 0));
    }
}
