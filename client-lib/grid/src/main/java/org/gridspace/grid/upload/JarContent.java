package org.gridspace.grid.upload;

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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Reads the files of a jar, and writes new jars. Confined to one thread. */
public final class JarContent implements Closeable {
    private static final LocalDateTime FIXED_TIMESTAMP = LocalDateTime.of(1980, 2, 1, 0, 0);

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
        var jar = new ZipOutputStream(to);
        jar.setLevel(Deflater.BEST_SPEED);
        for (String name : entries) {
            var entry = new ZipEntry(name);
            entry.setTimeLocal(FIXED_TIMESTAMP);
            jar.putNextEntry(entry);
            if (!name.endsWith("/")) {
                try (InputStream in = files.open(name)) {
                    in.transferTo(jar);
                }
            }
            jar.closeEntry();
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
