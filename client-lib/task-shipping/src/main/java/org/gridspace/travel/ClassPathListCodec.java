package org.gridspace.travel;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Writes and reads the list of a program's class path entries. The list is the first file in a task's jar, so
 * authenticating the jar also authenticates the class path. Stateless.
 */
public final class ClassPathListCodec {
    /** The name of the list in the jar. */
    public static final String FILE = "META-INF/gridspace/class-path";

    /**
     * A marker file in the jar of a program that uses shared objects. If it is present, classes are woven when they are
     * loaded.
     */
    public static final String SHARES = "META-INF/gridspace/shares";

    /** Maximum number of entries on a class path. */
    public static final int MAX_ENTRIES = 10_000;

    static final int MAX_LIST_BYTES = 4 << 20;

    private ClassPathListCodec() {}

    /** Encodes the list, with one line for each entry. */
    public static byte[] write(List<ClassPathEntry> parts) {
        var lines = new StringBuilder();
        parts.forEach(part ->
                lines.append(part.stored()).append(' ').append(part.name()).append('\n'));
        return lines.toString().getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns the class path entries listed in a task's jar, or an empty list if the jar is self-contained. The jar is
     * untrusted.
     *
     * @throws IOException if the jar has a malformed list
     */
    public static List<ClassPathEntry> in(byte[] jar) throws IOException {
        try (var zip = new ZipInputStream(new ByteArrayInputStream(jar))) {
            ZipEntry first = zip.getNextEntry();
            return first == null || !first.getName().equals(FILE)
                    ? List.of()
                    : read(zip.readNBytes(MAX_LIST_BYTES + 1));
        } catch (IllegalArgumentException e) {
            throw new IOException("the program's class path list is malformed: " + e.getMessage(), e);
        }
    }

    private static List<ClassPathEntry> read(byte[] list) throws IOException {
        if (list.length > MAX_LIST_BYTES) {
            throw new IOException("the program's class path list is longer than " + MAX_LIST_BYTES + " bytes");
        }
        var parts = new ArrayList<ClassPathEntry>();
        for (String line : new String(list, StandardCharsets.UTF_8).split("\n", -1)) {
            if (!line.isEmpty()) {
                int space = line.indexOf(' ');
                parts.add(new ClassPathEntry(line.substring(0, Math.max(0, space)), line.substring(space + 1)));
            }
            if (parts.size() > MAX_ENTRIES) {
                throw new IOException("the program's class path has more than " + MAX_ENTRIES
                        + " entries; remove unused jars, or merge some");
            }
        }
        return parts;
    }
}
