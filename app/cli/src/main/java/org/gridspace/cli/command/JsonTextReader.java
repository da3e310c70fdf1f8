package org.gridspace.cli.command;

import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decodes JSON text in UTF-8, UTF-16 or UTF-32 for Jackson, and drops a byte order mark. Jackson refuses a name with the
 * escape of a lone surrogate, which Python writes for a file name that is not UTF-8, so this reader resolves the escapes of
 * surrogates. Unlike the JDK's reader, it returns all characters before a malformed one. Confined to one thread.
 */
final class JsonTextReader extends Reader {
    private static final int BUFFER_SIZE = 8192;
    private static final int MIN_BUFFER_SIZE = 16;
    private static final int UNICODE_ESCAPE_CHARS = 6;
    private static final Pattern SURROGATE = Pattern.compile("\\\\u[dD][89a-fA-F]\\p{XDigit}{2}");

    private final InputStream in;
    private final ByteBuffer bytes;
    private final CharBuffer text;
    private @Nullable CharsetDecoder decoder;
    private boolean hasEnded;

    JsonTextReader(InputStream in) {
        this.in = in;
        int size = in instanceof ByteArrayInputStream line
                ? Math.min(BUFFER_SIZE, line.available() + MIN_BUFFER_SIZE)
                : BUFFER_SIZE;
        this.bytes = ByteBuffer.allocate(size).limit(0);
        this.text = CharBuffer.allocate(size).limit(0);
    }

    /** @param length must leave room for one escape */
    @Override
    public int read(char[] chars, int offset, int length) throws IOException {
        boolean hasMore = true;
        while (hasMore && text.remaining() < nextLength()) {
            hasMore = decodeMore();
        }
        if (!hasMore) {
            return text.hasRemaining() ? text.read(CharBuffer.wrap(chars, offset, length)) : -1;
        }
        int at = offset;
        do {
            int count = nextLength();
            if (count == UNICODE_ESCAPE_CHARS && SURROGATE.matcher(text).lookingAt()) {
                chars[at++] = (char) HexFormat.fromHexDigits(text, 2, count);
                text.position(text.position() + count);
            } else {
                text.get(chars, at, count);
                at += count;
            }
        } while (text.remaining() >= nextLength() && at + UNICODE_ESCAPE_CHARS <= offset + length);
        return at - offset;
    }

    /** Returns the length of the next character or escape, as far as the decoded text shows it. */
    private int nextLength() {
        if (!text.hasRemaining() || text.charAt(0) != '\\') {
            return 1;
        }
        return text.remaining() > 1 && text.charAt(1) == 'u' ? UNICODE_ESCAPE_CHARS : 2;
    }

    /** Appends to the text. Returns false at the end of the input. */
    private boolean decodeMore() throws IOException {
        if (decoder == null) {
            decoder = detect().newDecoder();
        }
        int before = text.remaining();
        while (true) {
            boolean isMalformed =
                    decoder.decode(bytes, text.compact(), hasEnded).isError();
            if (text.flip().remaining() > before) {
                return true;
            } else if (isMalformed) {
                throw new CharConversionException("the input is not valid " + decoder.charset());
            } else if (hasEnded) {
                return false;
            }
            fill();
        }
    }

    private void fill() throws IOException {
        bytes.compact();
        int count = in.read(bytes.array(), bytes.position(), bytes.remaining());
        hasEnded = count < 0;
        bytes.position(bytes.position() + Math.max(0, count)).flip();
    }

    /** JSON starts with an ASCII character, so only one encoding can read the first bytes as that or as the mark. */
    private Charset detect() throws IOException {
        while (bytes.remaining() < Integer.BYTES && !hasEnded && !startsAsUtf8()) {
            fill();
        }
        if (startsAsUtf8()) {
            return StandardCharsets.UTF_8;
        }
        for (String name : new String[] {"UTF-32BE", "UTF-32LE", "UTF-16BE", "UTF-16LE", "UTF-8"}) {
            Charset charset = Charset.forName(name);
            ByteBuffer mark = ByteBuffer.wrap("\uFEFF".getBytes(charset));
            ByteBuffer start = bytes.slice(0, Math.min(mark.remaining(), bytes.remaining()));
            if (start.equals(mark)) {
                bytes.position(mark.remaining());
                return charset;
            } else if (charset.decode(start).toString().matches("[\\x01-\\x7f]")) {
                return charset;
            }
        }
        return StandardCharsets.UTF_8;
    }

    /** The line <code>{}</code> has fewer than four bytes, and its producer may wait for an answer. */
    private boolean startsAsUtf8() {
        return bytes.remaining() >= 2 && bytes.get(0) > 0 && bytes.get(1) > 0;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
