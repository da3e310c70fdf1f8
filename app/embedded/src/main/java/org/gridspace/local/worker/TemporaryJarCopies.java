package org.gridspace.local.worker;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Copies jars that only this program's class loader can read, such as those nested in a Spring Boot jar, to temporary
 * files that other processes can use. The copies are deleted on close. Confined to one thread.
 */
public final class TemporaryJarCopies implements AutoCloseable {
    private final Map<String, Path> copies = new HashMap<>();
    private @Nullable Path folder;

    /**
     * Returns a copy of the jar at the given code source location, creating the copy on first use.
     *
     * @throws IOException if the location is not a jar
     */
    Path of(URL location) throws IOException {
        Path known = copies.get(location.toString());
        if (known != null) {
            return known;
        }
        Path own = folder;
        if (own == null) {
            own = Files.createTempDirectory("gridspace-jars-");
            own.toFile().deleteOnExit();
            folder = own;
        }
        Path copy = own.resolve(copies.size() + ".jar");
        copy.toFile().deleteOnExit();
        copies.put(location.toString(), copy);
        try (InputStream jar = open(location)) {
            Files.copy(jar, copy);
        }
        new ZipFile(copy.toFile()).close();
        return copy;
    }

    /** Returns whether no jar has been copied. */
    public boolean isEmpty() {
        return copies.isEmpty();
    }

    private static InputStream open(URL location) throws IOException {
        URLConnection connection = location.openConnection();
        return connection instanceof JarURLConnection jar
                ? jar.getJarFileURL().openStream()
                : connection.getInputStream();
    }

    @Override
    public void close() throws IOException {
        List<Path> all = new ArrayList<>(copies.values());
        if (folder != null) {
            all.add(folder);
        }
        for (Path file : all) {
            Files.deleteIfExists(file);
        }
    }
}
