package org.gridspace.examples.textstats;

import java.io.IOException;
import java.io.InputStream;
import org.gridspace.task.GridFile;

/**
 * The statistics of whole lines of text. Immutable.
 *
 * @param longestLine the number of bytes in the longest line, without its end
 */
public record TextStats(long lines, long words, long bytes, long longestLine) {
    /** The statistics of no text. */
    public static final TextStats NONE = new TextStats(0, 0, 0, 0);

    /** Reads a part of a text file. Runs on a worker, and holds no line in memory. */
    public static TextStats of(GridFile part) throws IOException {
        long lines = 0;
        long words = 0;
        long longest = 0;
        long length = 0;
        int last = '\n';
        byte[] buffer = new byte[1 << 16];
        try (InputStream in = part.open()) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                for (int i = 0; i < count; i++) {
                    int next = buffer[i] & 0xff;
                    lines += last == '\n' ? 1 : 0;
                    words += last <= ' ' && next > ' ' ? 1 : 0;
                    length = next == '\n' ? 0 : length + 1;
                    longest = next == '\r' ? longest : Math.max(longest, length);
                    last = next;
                }
            }
        }
        return new TextStats(lines, words, part.size(), longest);
    }

    /** Returns the statistics of both texts together. */
    public TextStats and(TextStats other) {
        return new TextStats(
                lines + other.lines,
                words + other.words,
                bytes + other.bytes,
                Math.max(longestLine, other.longestLine));
    }
}
