package org.gridspace.code;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/**
 * Reads and caches the {@code Class-Path} attribute of jar manifests. A jar is read again only if its size or
 * modification time changes. Thread-safe.
 */
public final class ManifestClassPathCache {
    private static final int MAX_CACHED_JARS = 10_000;
    private static final Map<Path, CacheEntry> CACHE = new ConcurrentHashMap<>();

    private ManifestClassPathCache() {}

    private record CacheEntry(FileTime time, long size, List<String> names) {}

    /**
     * Returns the {@code Class-Path} entries of a jar, which are relative to the jar.
     *
     * @throws IOException if the file is not a jar
     */
    public static List<String> in(Path jar) throws IOException {
        BasicFileAttributes now = Files.readAttributes(jar, BasicFileAttributes.class);
        CacheEntry last = CACHE.get(jar);
        if (last != null && last.time().equals(now.lastModifiedTime()) && last.size() == now.size()) {
            return last.names();
        }
        if (CACHE.size() >= MAX_CACHED_JARS) {
            CACHE.clear();
        }
        CacheEntry entry = new CacheEntry(now.lastModifiedTime(), now.size(), read(jar));
        CACHE.put(jar, entry);
        return entry.names();
    }

    private static List<String> read(Path jar) throws IOException {
        try (var open = new JarFile(jar.toFile(), false)) {
            return in(open);
        }
    }

    /** Like {@link #in(Path)}, for an open jar, which caches its manifest itself. */
    static List<String> in(JarFile jar) throws IOException {
        Manifest manifest = jar.getManifest();
        String names = manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
        return names == null || names.isBlank()
                ? List.of()
                : List.of(names.strip().split("\\s+"));
    }
}
