package org.gridspace.examples.raytracer;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.StringTokenizer;
import org.jspecify.annotations.Nullable;

/**
 * Splits an OBJ file into statements and words. Accepts UTF-8, and UTF-16 with a byte order mark, with any line ending.
 * Confined to one thread.
 *
 * <p>Comments are removed first, so a comment may end in a backslash. A backslash at the end of a geometry line
 * continues the statement on the next line. In other statements a backslash is part of a name, as in
 * {@code mtllib ..\textures\}.
 */
final class ObjTokenizer {
    private static final int HEADER_BYTES = 1024;
    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final Set<String> GEOMETRY = Set.of("v", "vn", "f");
    private static final String BLANKS = " \t\u000B\f\u00A0";

    private final BufferedReader lines;
    private int read;
    private int line;

    private ObjTokenizer(BufferedReader lines) {
        this.lines = lines;
    }

    /**
     * Returns a tokenizer for the stream.
     *
     * @throws ObjFormatException if the first bytes show that the stream is not an OBJ file
     */
    static ObjTokenizer of(InputStream in) throws IOException {
        var bytes = new BufferedInputStream(in, 1 << 16);
        bytes.mark(HEADER_BYTES);
        byte[] start = bytes.readNBytes(HEADER_BYTES);
        bytes.reset();
        boolean hasUtf16Mark = new String(start, StandardCharsets.UTF_16LE).matches("(?s)[\uFEFF\uFFFE].*");
        Charset charset = hasUtf16Mark ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        WrongFileTypeDetector.check(withoutByteOrderMark(new String(start, charset)));
        return new ObjTokenizer(new BufferedReader(new InputStreamReader(bytes, charset)));
    }

    private static String withoutByteOrderMark(String text) {
        return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
    }

    /** Returns the number of the line on which the most recent statement started. */
    int line() {
        return line;
    }

    /** Returns the keyword and the arguments of the next statement, or null at the end of the file. */
    String @Nullable [] next() throws IOException {
        String text = readPhysicalLine();
        while (text != null) {
            line = read;
            String[] words = words(text.endsWith("\\") && isGeometry(text) ? joined(text) : text);
            if (words.length > 0) {
                return words;
            }
            text = readPhysicalLine();
        }
        return null;
    }

    private String joined(String begin) throws IOException {
        var whole = new StringBuilder();
        String text = begin;
        while (text != null && text.endsWith("\\")) {
            whole.append(text, 0, text.length() - 1).append(' ');
            text = readPhysicalLine();
        }
        return text == null ? whole.toString() : whole.append(text).toString();
    }

    private static boolean isGeometry(String text) {
        var words = new StringTokenizer(text, BLANKS + "\\");
        return words.hasMoreTokens() && GEOMETRY.contains(words.nextToken().toLowerCase(Locale.ROOT));
    }

    /** Returns the next line without its comment and surrounding whitespace, or null at the end of the file. */
    private @Nullable String readPhysicalLine() throws IOException {
        String text = lines.readLine();
        if (text == null) {
            return null;
        }
        String whole = read++ == 0 ? withoutByteOrderMark(text) : text;
        int comment = whole.indexOf('#');
        return (comment < 0 ? whole : whole.substring(0, comment)).strip();
    }

    private static String[] words(String text) {
        var tokens = new StringTokenizer(text, BLANKS);
        String[] words = new String[tokens.countTokens()];
        for (int i = 0; i < words.length; i++) {
            words[i] = tokens.nextToken();
        }
        return words;
    }
}
