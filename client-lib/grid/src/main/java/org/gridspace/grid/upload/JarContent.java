package org.gridspace.grid.upload;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.gridspace.disk.JarCopier;
import org.jspecify.annotations.Nullable;

/** Reads the files of a jar, and writes new jars. Confined to one thread. */
public final class JarContent implements Closeable {
    private static final LocalDateTime FIXED_TIMESTAMP = LocalDateTime.of(1980, 2, 1, 0, 0);

    /** Compressing takes about this many times as long as inflating, which copying needs for the whole jar. */
    private static final int COMPRESSION_COST = 5;

    private final ZipFile zip;

    JarContent(Path jar) throws IOException {
        this(new ZipFile(jar.toFile()));
    }

    private JarContent(ZipFile zip) {
        this.zip = zip;
    }

    /** Returns the names of the files and folders in the jar's order. Folder names end with a slash. */
    List<String> entries() {
        return zip.stream().map(ZipEntry::getName).distinct().toList(); // some jars have duplicate names
    }

    /** Returns the names of the files. */
    List<String> names() {
        return entries().stream().filter(name -> !name.endsWith("/")).toList();
    }

    InputStream open(String name) throws IOException {
        return zip.getInputStream(zip.getEntry(name));
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }

    /** Writes a jar with the given files and folders, and leaves the stream open. */
    public static void write(Collection<String> entries, ResourceAllowList.FileSource files, OutputStream to)
            throws IOException {
        var jar = new JarCopier(to);
        for (String name : entries) {
            compress(name, files, jar);
        }
        jar.finish();
    }

    private static void compress(String name, ResourceAllowList.FileSource files, JarCopier jar) throws IOException {
        jar.putNextEntry(newEntry(name));
        if (!name.endsWith("/")) {
            try (InputStream in = files.open(name)) {
                in.transferTo(jar);
            }
        }
        jar.closeEntry();
    }

    private static ZipEntry newEntry(String name) {
        var entry = new ZipEntry(name);
        entry.setTimeLocal(FIXED_TIMESTAMP);
        return entry;
    }

    /**
     * Like {@link #write}, with files and folders of this jar. Nothing else of the jar is written, not even a launch script
     * or a comment. The files keep their compression if they are a large part of a jar that can be read as a stream.
     */
    void writePart(Collection<String> entries, OutputStream to) throws IOException {
        Path copy = isLargePart(entries) ? tryCopy(entries) : null;
        if (copy == null) {
            write(entries, this::open, to);
            return;
        }
        try {
            Files.copy(copy, to);
        } finally {
            Files.delete(copy);
        }
    }

    private boolean isLargePart(Collection<String> entries) {
        long partBytes = entries.stream()
                .map(zip::getEntry)
                .filter(Objects::nonNull)
                .mapToLong(ZipEntry::getSize)
                .sum();
        return partBytes >= zip.stream().mapToLong(ZipEntry::getSize).sum() / COMPRESSION_COST;
    }

    /** Writes to a temporary file, because a file's bytes are copied before they prove to be those that were examined. */
    private @Nullable Path tryCopy(Collection<String> entries) {
        try {
            return temporaryFile(out -> copy(entries, out));
        } catch (IOException unusual) {
            return null;
        }
    }

    private void copy(Collection<String> entries, OutputStream to) throws IOException {
        Map<String, Long> occurrences =
                zip.stream().collect(Collectors.groupingBy(ZipEntry::getName, Collectors.counting()));
        Set<String> missing = new LinkedHashSet<>(entries);
        var jar = new JarCopier(to);
        try (var source = new JarCopier.Source(new BufferedInputStream(Files.newInputStream(Path.of(zip.getName()))))) {
            for (ZipEntry next = source.getNextEntry(); next != null; next = source.getNextEntry()) {
                String name = next.getName();
                if (!missing.remove(name)) {
                    continue;
                }
                if (occurrences.getOrDefault(name, 0L) == 1 && JarCopier.canCopy(zip.getEntry(name))) {
                    jar.copy(source, newEntry(name), zip.getEntry(name));
                } else {
                    compress(name, this::open, jar);
                }
            }
        }
        for (String name : missing) {
            compress(name, this::open, jar);
        }
        jar.finish();
    }

    /** Copies a stream to a temporary file that only this user can read, and closes it. The caller deletes the file. */
    static Path temporaryCopy(InputStream content) throws IOException {
        try (content) {
            return temporaryFile(content::transferTo);
        }
    }

    /** Like {@link #temporaryCopy(InputStream)}, for a class path entry that only the handler of its URL can read. */
    static Path temporaryCopy(URL place) throws IOException {
        if (!(place.openConnection() instanceof JarURLConnection nested)) {
            return temporaryCopy(place.openStream());
        }
        URLConnection archive = nested.getJarFileURL().openConnection();
        JarEntry entry = archive instanceof JarURLConnection outer ? outer.getJarEntry() : null;
        if (entry == null || !entry.isDirectory()) {
            return temporaryCopy(archive.getInputStream());
        }
        // Before version 3.2, Spring Boot can list the files of BOOT-INF/classes, but cannot stream them as a jar.
        var folder = new JarContent(nested.getJarFile()); // not closed, because the class loader owns the jar
        return temporaryFile(out -> write(folder.entries(), folder::open, out));
    }

    /** Like {@link #temporaryCopy(InputStream)}, for a jar that is open but no longer at its path. */
    static Path temporaryCopy(ZipFile open) throws IOException {
        Map<String, ZipEntry> entries = new LinkedHashMap<>(); // a lookup by name could return a versioned entry
        open.stream().forEach(entry -> entries.put(entry.getName(), entry));
        return temporaryFile(out ->
                write(entries.keySet(), name -> open.getInputStream(Objects.requireNonNull(entries.get(name))), out));
    }

    private static Path temporaryFile(JobInputStore.ContentWriter content) throws IOException {
        Path copy = Files.createTempFile("gridspace-archive-", ".jar");
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(copy))) {
            content.to(out);
        } catch (IOException e) {
            Files.deleteIfExists(copy);
            throw e;
        }
        return copy;
    }
}
