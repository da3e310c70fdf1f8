package org.gridspace.code.digest;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.gridspace.disk.Os;
import org.gridspace.disk.PathFingerprint;

/** Hashes the content of files and folders, and remembers the digests of unchanged files. Thread-safe. */
public final class FileDigests {
    private static final int MAX_FILES_IN_FOLDER = 100_000;
    private static final int MAX_KNOWN = 200_000;

    private final Map<String, Digest> known = new ConcurrentHashMap<>();

    /**
     * Returns the digest of a file or folder, or {@link Digest#NONE} if there is none. Follows links.
     *
     * @throws NotCacheableException if the content cannot be read
     */
    public Digest of(Path path) {
        try {
            if (Files.isRegularFile(path)) {
                return ofFile(path);
            } else if (Files.isDirectory(path)) {
                return ofFolder(path);
            } else if (Files.exists(path)) {
                throw new NotCacheableException("uses " + path + ", which is neither a regular file nor a folder");
            }
            return Digest.NONE;
        } catch (IOException | UncheckedIOException e) {
            throw new NotCacheableException("uses " + path + ", which cannot be read: " + e);
        }
    }

    private Digest ofFile(Path file) throws IOException {
        PathFingerprint state = PathFingerprint.of(file);
        Digest digest = known.get(state.text());
        if (digest != null) {
            return digest;
        }
        boolean isSettled = state.isSettledAt(System.currentTimeMillis());
        var content = new Digest.Builder();
        try (InputStream in = new FileInputStream(file.toFile())) { // not a channel, which an interrupt would close
            in.transferTo(content);
        }
        digest = content.build();
        if (known.size() > MAX_KNOWN) {
            known.clear();
        }
        if (isSettled) {
            known.put(state.text(), digest);
        }
        return digest;
    }

    private Digest ofFolder(Path folder) throws IOException {
        List<Path> all;
        try (Stream<Path> files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            all = files.limit(MAX_FILES_IN_FOLDER + 2L).sorted().toList();
        }
        if (all.size() > MAX_FILES_IN_FOLDER + 1) {
            throw new NotCacheableException("uses the folder " + folder + ", which has more than 100,000 files");
        }
        var content = new Digest.Builder();
        for (Path each : all) {
            content.add(Os.relativeName(folder, each)).add(Files.isRegularFile(each) ? ofFile(each) : Digest.NONE);
        }
        return content.build();
    }
}
