package org.gridspace.travel;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Writes and reads the options with which a job asks workers to start its sandbox processes. If there are any, their
 * list is the second file in a task's jar, after the {@linkplain ClassPathListCodec class path}. Stateless.
 */
public final class JvmOptionListCodec {
    /** The name of the list in the jar. */
    public static final String FILE = "META-INF/gridspace/jvm-options";

    private static final int MAX_LIST_BYTES = 4 << 10;
    private static final String SEPARATOR = "\0";

    private JvmOptionListCodec() {}

    /** Encodes a list that is not empty. */
    public static byte[] write(List<String> options) {
        return String.join(SEPARATOR, options).getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns the options listed in a task's jar. Both the jar and the options are untrusted.
     *
     * @throws IOException if the jar or the list is malformed
     */
    public static List<String> in(byte[] jar) throws IOException {
        try (var zip = new ZipInputStream(new ByteArrayInputStream(jar))) {
            if (!nextIs(ClassPathListCodec.FILE, zip)) {
                return List.of();
            }
            readAtMost(ClassPathListCodec.MAX_LIST_BYTES, zip);
            return nextIs(FILE, zip)
                    ? List.of(new String(readAtMost(MAX_LIST_BYTES, zip), StandardCharsets.UTF_8).split(SEPARATOR))
                    : List.of();
        } catch (IllegalArgumentException e) {
            throw new IOException("the jar has a malformed entry", e);
        }
    }

    private static boolean nextIs(String name, ZipInputStream zip) throws IOException {
        ZipEntry next = zip.getNextEntry();
        return next != null && next.getName().equals(name);
    }

    private static byte[] readAtMost(int maxBytes, ZipInputStream zip) throws IOException {
        byte[] content = zip.readNBytes(maxBytes + 1);
        if (content.length > maxBytes) {
            throw new IOException("a list in the jar is longer than the limit");
        }
        return content;
    }
}
