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
 * What a file, or a folder with all that is in it, is like from outside. As long as that is the same, nobody needs to read it again.
 *
 * @param text names, sizes and times
 * @param bytes how long all files are together
 * @param newestMillis when the last of them was changed; one that was changed within the same tick of the clock may change again unseen
 */
public record PlaceState(String text, long bytes, long newestMillis) {
    /** That of a place now; links are followed where they lead to something. */
    public static PlaceState of(Path place) throws IOException {
        var text = new StringBuilder();
        long bytes = 0;
        long newest = 0;
        try (Stream<Path> files = Files.walk(place, FileVisitOption.FOLLOW_LINKS)) {
            for (Iterator<Path> each = files.iterator(); each.hasNext(); ) {
                Path next = each.next();
                text.append('\n').append(next.toAbsolutePath());
                if (Files.isSymbolicLink(next) && !Files.exists(next)) {
                    continue;
                }
                BasicFileAttributes its = Files.readAttributes(next, BasicFileAttributes.class);
                if (!its.isDirectory()) {
                    bytes += its.size();
                    text.append(' ')
                            .append(its.size())
                            .append(' ')
                            .append(its.lastModifiedTime())
                            .append(' ')
                            .append(its.fileKey());
                }
                newest = Math.max(newest, its.lastModifiedTime().toMillis());
            }
        } catch (UncheckedIOException e) { // an unreadable folder, or a loop of links
            throw e.getCause();
        }
        return new PlaceState(text.toString(), bytes, newest);
    }
}
