package org.gridspace.travel;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The list of a program's class path. It is the first file in the jar that goes with a task, so that whoever proves the one has proven the other. No state.
 */
public final class ProgramPath {
    /** Its name in that jar. */
    public static final String FILE = "META-INF/gridspace/class-path";

    /** A file in that jar, if the program has shared objects: then its classes are woven as they're loaded. */
    public static final String SHARES = "META-INF/gridspace/shares";

    /** The most parts that a class path may have. */
    public static final int MOST_PARTS = 10_000;

    private static final int MOST_BYTES = 4 << 20;

    private ProgramPath() {}

    /** The file: a line for each part. */
    public static byte[] write(List<PathPart> parts) {
        var lines = new StringBuilder();
        parts.forEach(part ->
                lines.append(part.stored()).append(' ').append(part.name()).append('\n'));
        return lines.toString().getBytes(StandardCharsets.UTF_8);
    }

    /**
     * The parts that a task's jar lists; none if the jar has all that there is. The jar may be anybody's.
     *
     * @throws IOException if there is a list and it's none
     */
    public static List<PathPart> in(byte[] jar) throws IOException {
        try (var zip = new ZipInputStream(new ByteArrayInputStream(jar))) {
            ZipEntry first = zip.getNextEntry();
            return first == null || !first.getName().equals(FILE) ? List.of() : read(zip.readNBytes(MOST_BYTES + 1));
        } catch (IllegalArgumentException e) {
            throw new IOException("the list of the program's class path is broken: " + e.getMessage(), e);
        }
    }

    private static List<PathPart> read(byte[] list) throws IOException {
        if (list.length > MOST_BYTES) {
            throw new IOException("the list of the program's class path is longer than " + MOST_BYTES + " bytes");
        }
        var parts = new ArrayList<PathPart>();
        for (String line : new String(list, StandardCharsets.UTF_8).split("\n", -1)) {
            if (!line.isEmpty()) {
                int space = line.indexOf(' ');
                parts.add(new PathPart(line.substring(0, Math.max(0, space)), line.substring(space + 1)));
            }
            if (parts.size() > MOST_PARTS) {
                throw new IOException("the program's class path has more than " + MOST_PARTS + " parts");
            }
        }
        return parts;
    }
}
