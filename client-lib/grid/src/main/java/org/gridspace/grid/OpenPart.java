package org.gridspace.grid;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Enumeration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.gridspace.client.piece.FolderStream;
import org.gridspace.disk.Os;
import org.gridspace.travel.Secrets;

/** A jar or folder of the program's own, divided: what any worker may have, and what looks like a secret. No state. */
final class OpenPart {
    private static final LocalDateTime SAME_TIME = LocalDateTime.of(1980, 2, 1, 0, 0);

    private OpenPart() {}

    /** The files that look like secrets, by their paths in that place. */
    static SortedMap<String, byte[]> secrets(Path place) throws IOException {
        SortedMap<String, byte[]> found = new TreeMap<>();
        if (Files.isDirectory(place)) {
            List<Path> files;
            try (Stream<Path> all = Files.walk(place, FileVisitOption.FOLLOW_LINKS)) {
                files = all.filter(file -> Secrets.isFile(Os.nameIn(place, file)) && Files.isRegularFile(file))
                        .toList();
            }
            for (Path file : files) {
                found.put(Os.nameIn(place, file), Files.readAllBytes(file));
            }
            return found;
        }
        try (var jar = new ZipFile(place.toFile())) {
            for (Enumeration<? extends ZipEntry> all = jar.entries(); all.hasMoreElements(); ) {
                ZipEntry entry = all.nextElement();
                if (!entry.isDirectory() && Secrets.isFile(entry.getName())) {
                    try (InputStream in = jar.getInputStream(entry)) {
                        found.put(entry.getName(), in.readAllBytes());
                    }
                }
            }
        }
        return found;
    }

    /** All but these, as a jar. */
    static void write(Path place, OutputStream to) throws IOException {
        var jar = new ZipOutputStream(to);
        if (Files.isDirectory(place)) {
            List<Path> files;
            try (Stream<Path> all = Files.walk(place, FileVisitOption.FOLLOW_LINKS)) {
                files = all.skip(1).filter(FolderStream::hasContent).sorted().toList();
            }
            for (Path file : files) {
                String name = Os.nameIn(place, file);
                boolean isFolder = Files.isDirectory(file);
                if (isFolder || !Secrets.isFile(name)) {
                    begin(jar, isFolder ? name + "/" : name);
                    if (!isFolder) {
                        Files.copy(file, jar);
                    }
                    jar.closeEntry();
                }
            }
        } else {
            try (var from = new ZipFile(place.toFile())) {
                for (Enumeration<? extends ZipEntry> all = from.entries(); all.hasMoreElements(); ) {
                    ZipEntry entry = all.nextElement();
                    if (!Secrets.isFile(entry.getName())) {
                        begin(jar, entry.getName());
                        try (InputStream in = from.getInputStream(entry)) {
                            in.transferTo(jar);
                        }
                        jar.closeEntry();
                    }
                }
            }
        }
        jar.finish();
    }

    /** A jar of these files. */
    static byte[] jar(SortedMap<String, byte[]> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var jar = new ZipOutputStream(bytes)) {
            for (var file : files.entrySet()) {
                begin(jar, file.getKey());
                jar.write(file.getValue());
                jar.closeEntry();
            }
        }
        return bytes.toByteArray();
    }

    private static void begin(ZipOutputStream jar, String name) throws IOException {
        var entry = new ZipEntry(name);
        entry.setTimeLocal(SAME_TIME);
        jar.putNextEntry(entry);
    }
}
