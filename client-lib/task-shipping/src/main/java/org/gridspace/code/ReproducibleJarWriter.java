package org.gridspace.code;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.gridspace.travel.ClassPathListCodec;
import org.gridspace.travel.JvmOptionListCodec;

/**
 * Writes jars whose bytes depend only on the names and contents of their files. Entries are sorted, have a fixed
 * timestamp and are not compressed, because zlib on another machine could produce different bytes and therefore a
 * different hash.
 */
public final class ReproducibleJarWriter {
    /**
     * Avoids the earliest date of the ZIP format, which the JDK treats as "before 1980" and supplements with a
     * timestamp in the local time zone.
     */
    private static final LocalDateTime FIXED_TIME = LocalDateTime.of(1980, 2, 1, 0, 0);

    /** The files that a worker expects at the start of a jar, so that it need not read the rest. */
    private static final List<String> LEADING = List.of(ClassPathListCodec.FILE, JvmOptionListCodec.FILE);

    private ReproducibleJarWriter() {}

    public static byte[] write(SortedMap<String, byte[]> files) {
        var buffer = new ByteArrayOutputStream();
        try (var jar = new ZipOutputStream(buffer)) {
            for (String name : LEADING) {
                byte[] content = files.get(name);
                if (content != null) {
                    write(name, content, jar);
                }
            }
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                if (!LEADING.contains(file.getKey())) {
                    write(file.getKey(), file.getValue(), jar);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot build the task's jar in memory", e);
        }
        return buffer.toByteArray();
    }

    /** Returns the files in a jar that {@link #write} has made. */
    public static SortedMap<String, byte[]> read(byte[] jar) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        try (var in = new ZipInputStream(new ByteArrayInputStream(jar))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                files.put(entry.getName(), in.readAllBytes());
            }
        }
        return files;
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
        entry.setTimeLocal(FIXED_TIME);
        return entry;
    }
}
