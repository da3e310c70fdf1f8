package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file of a space's log, as Ratis names it.
 *
 * @param path where it is
 * @param first the index of its first entry
 * @param last that of its last entry; -1 if it is open, and entries may be added
 */
record Segment(Path path, long first, long last) {
    private static final Pattern CLOSED = Pattern.compile("log_(\\d{1,18})-(\\d{1,18})");
    private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d{1,18})");

    boolean isOpen() {
        return last < 0;
    }

    /** One with other entries, in the same directory. */
    Segment with(long newFirst, long newLast) {
        String name = newLast < 0 ? "log_inprogress_" + newFirst : "log_" + newFirst + "-" + newLast;
        return new Segment(path.resolveSibling(name), newFirst, newLast);
    }

    /** Those in a directory, the oldest first. */
    static List<Segment> in(Path directory) throws IOException {
        List<Segment> found = new ArrayList<>();
        if (!Files.isDirectory(directory)) {
            return found;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                Matcher closed = CLOSED.matcher(name);
                Matcher open = OPEN.matcher(name);
                if (closed.matches()) {
                    found.add(new Segment(file, Long.parseLong(closed.group(1)), Long.parseLong(closed.group(2))));
                } else if (open.matches()) {
                    found.add(new Segment(file, Long.parseLong(open.group(1)), -1));
                }
            }
        }
        found.sort(Comparator.comparingLong(Segment::first).thenComparingLong(one -> one.last - 1 >>> 1));
        return found;
    }
}
