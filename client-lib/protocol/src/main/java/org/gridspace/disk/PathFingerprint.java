package org.gridspace.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Iterator;
import java.util.stream.Stream;

/**
 * The names, sizes, and modification and {@linkplain Os#changeTime change times} of a file or directory tree. While this fingerprint is unchanged, the content
 * does not need to be read again.
 *
 * @param text the names, sizes and times as one string
 * @param bytes the total size of all files
 * @param newestMillis the latest modification time
 */
public record PathFingerprint(String text, long bytes, long newestMillis) {
    private static final long TIMESTAMP_RESOLUTION_MILLIS = 2_000;

    /**
     * Returns whether every change from the given time on will alter the fingerprint. A file that has just been modified
     * may change again without getting another time. Ask before reading the content that is to be cached.
     */
    public boolean isSettledAt(long nowMillis) {
        return Math.abs(nowMillis - newestMillis) > TIMESTAMP_RESOLUTION_MILLIS;
    }

    /** Computes the current fingerprint of a path. Follows symbolic links unless they are dangling. */
    public static PathFingerprint of(Path path) throws IOException {
        var text = new StringBuilder();
        long bytes = 0;
        long newest = 0;
        try (Stream<Path> files = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
            for (Iterator<Path> each = files.iterator(); each.hasNext(); ) {
                Path next = each.next();
                text.append('\n').append(next.toAbsolutePath());
                if (Files.isSymbolicLink(next) && !Files.exists(next)) {
                    continue;
                }
                BasicFileAttributes attributes = Files.readAttributes(next, BasicFileAttributes.class);
                if (!attributes.isDirectory()) {
                    bytes += attributes.size();
                    text.append(' ')
                            .append(attributes.size())
                            .append(' ')
                            .append(attributes.lastModifiedTime())
                            .append(' ')
                            .append(Os.changeTime(next))
                            .append(' ')
                            .append(attributes.fileKey());
                }
                newest = Math.max(newest, attributes.lastModifiedTime().toMillis());
            }
        } catch (UncheckedIOException e) { // an unreadable directory or a cycle of symbolic links
            throw e.getCause();
        }
        return new PathFingerprint(text.toString(), bytes, newest);
    }
}
