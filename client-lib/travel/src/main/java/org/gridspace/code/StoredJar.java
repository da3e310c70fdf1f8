package org.gridspace.code;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.SortedMap;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.gridspace.travel.ProgramPath;

/**
 * Writes jars whose bytes depend on nothing but names and contents: sorted, without times, and stored rather than
 * deflated, because another machine's zlib gives other bytes and then another hash.
 */
public final class StoredJar {
    /** Not the first day that the format knows: the JDK takes that for "earlier" and adds a time in the local zone. */
    private static final LocalDateTime NO_TIME = LocalDateTime.of(1980, 2, 1, 0, 0);

    private StoredJar() {}

    public static byte[] write(SortedMap<String, byte[]> files) {
        var buffer = new ByteArrayOutputStream();
        try (var jar = new ZipOutputStream(buffer)) {
            byte[] path = files.get(ProgramPath.FILE);
            if (path != null) { // where it is looked for
                write(ProgramPath.FILE, path, jar);
            }
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                if (!file.getKey().equals(ProgramPath.FILE)) {
                    write(file.getKey(), file.getValue(), jar);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        return buffer.toByteArray();
    }

    private static void write(String name, byte[] content, ZipOutputStream to) throws IOException {
        to.putNextEntry(entry(name, content));
        to.write(content);
        to.closeEntry();
    }

    private static ZipEntry entry(String name, byte[] content) {
        var checksum = new CRC32();
        checksum.update(content);
        var entry = new ZipEntry(name);
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(content.length);
        entry.setCrc(checksum.getValue());
        entry.setTimeLocal(NO_TIME);
        return entry;
    }
}
