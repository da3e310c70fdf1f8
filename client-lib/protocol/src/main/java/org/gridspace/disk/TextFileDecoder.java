package org.gridspace.disk;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.List;

/** Decodes the text that people save: a byte order mark names the encoding, and text without one is UTF-8. Stateless. */
public final class TextFileDecoder {
    private TextFileDecoder() {}

    /**
     * Returns the text of a file, with Unix line endings.
     *
     * @param name the file's name in a message
     * @throws CharConversionException if the bytes are in another encoding
     */
    public static String toText(Object name, byte[] bytes) throws IOException {
        var in = new ByteArrayInputStream(bytes);
        try {
            String text = new InputStreamReader(in, skipMark(in).newDecoder()).readAllAsString();
            if (text.indexOf('\0') < 0) { // UTF-16 without a mark can be valid UTF-8
                return text.replace("\r\n", "\n").replace('\r', '\n');
            }
        } catch (CharacterCodingException e) {
            // The exception tells only the number of malformed bytes.
        }
        throw new CharConversionException(name + " is not text in UTF-8; save it as UTF-8");
    }

    /**
     * Skips a byte order mark, and returns the encoding of the rest. Waits for no byte that cannot belong to a mark, unlike
     * Commons IO's {@code BOMInputStream}, which stalls on a short first line from a pipe.
     *
     * @param in must support {@link InputStream#reset}
     */
    public static Charset skipMark(InputStream in) throws IOException {
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            byte[] mark = "\uFEFF".getBytes(charset);
            in.mark(mark.length);
            int matched = 0;
            while (in.read() == Byte.toUnsignedInt(mark[matched])) {
                if (++matched == mark.length) {
                    return charset;
                }
            }
            in.reset();
        }
        return UTF_8;
    }
}
