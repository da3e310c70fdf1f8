package org.gridspace.server.replication.disk;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Properties as text between two lines that are comments to whoever reads properties: the first one says how often the file was written and has the checksum of what
 * follows it. Text without either line was written by a release that made none, as no single damage takes away both.
 *
 * @param state what could be made of the text
 * @param count how often the file was written; 0 if that isn't known
 * @param content the properties; none if they are damaged
 */
record CountedText(State state, long count, Properties content) {
    /** What a text is. */
    enum State {
        /** As it was written. */
        WHOLE,
        /** Of a release that made no checksums, and perhaps as it was written. */
        UNCHECKED,
        /** Not as it was written. */
        DAMAGED,
        /** Nothing at all. */
        EMPTY
    }

    private static final String FIRST = "#gridspace";
    private static final String LAST = "#end\n";
    private static final Pattern HEADER = Pattern.compile(FIRST + " (\\d{1,18}) (\\p{XDigit}{8})");

    /** One that says nothing, and why. */
    static CountedText none(State state) {
        return new CountedText(state, 0, new Properties());
    }

    /** What such a text says. */
    static CountedText of(byte[] bytes) {
        if (bytes.length == 0) {
            return none(State.EMPTY);
        }
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        int lineEnd = text.indexOf('\n');
        Matcher header = HEADER.matcher(lineEnd < 0 ? text : text.substring(0, lineEnd));
        if (header.matches() && header.group(2).equals(checksum(header.group(1), bytes, lineEnd + 1))) {
            return parsed(State.WHOLE, Long.parseLong(header.group(1)), bytes);
        }
        boolean isMarked = text.startsWith(FIRST) || text.endsWith(LAST) || FIRST.startsWith(text);
        return isMarked ? none(State.DAMAGED) : parsed(State.UNCHECKED, 0, bytes);
    }

    private static CountedText parsed(State state, long count, byte[] bytes) {
        var content = new Properties();
        try {
            content.load(new ByteArrayInputStream(bytes));
            return new CountedText(state, count, content);
        } catch (IOException | IllegalArgumentException e) {
            return none(State.DAMAGED);
        }
    }

    private static String checksum(String count, byte[] bytes, int from) {
        var crc = new CRC32C();
        crc.update(count.getBytes(StandardCharsets.ISO_8859_1));
        crc.update(bytes, from, bytes.length - from);
        return String.format("%08x", crc.getValue());
    }

    /** The text of properties that are written for that time. */
    static byte[] text(long count, Properties content) throws IOException {
        var body = new ByteArrayOutputStream();
        content.store(body, null);
        body.write(LAST.getBytes(StandardCharsets.ISO_8859_1));
        byte[] header = (FIRST + " " + count + " " + checksum(Long.toString(count), body.toByteArray(), 0) + "\n")
                .getBytes(StandardCharsets.ISO_8859_1);
        byte[] text = Arrays.copyOf(header, header.length + body.size());
        System.arraycopy(body.toByteArray(), 0, text, header.length, body.size());
        return text;
    }
}
