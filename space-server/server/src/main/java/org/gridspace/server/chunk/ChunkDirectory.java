package org.gridspace.server.chunk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.disk.ExclusiveFileLock;
import org.gridspace.disk.Os;
import org.jspecify.annotations.Nullable;

/**
 * The directory in which a host stores chunks (the parts of values that are too large for an entry). A host without a
 * data directory uses a temporary directory, which is deleted on close or, if the process is killed, by the next host
 * process that starts. Thread-safe.
 */
final class ChunkDirectory implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ChunkDirectory.class.getName());
    private static final String PREFIX = "gridspace-pieces-";
    private static final String LOCK = "lock";

    private final Path path;
    private final @Nullable ExclusiveFileLock claim;

    private ChunkDirectory(Path path, @Nullable ExclusiveFileLock claim) {
        this.path = path;
        this.claim = claim;
    }

    /**
     * Opens or creates the directory.
     *
     * @param kept the persistent directory, or null for a temporary one
     */
    static ChunkDirectory open(@Nullable Path kept) throws IOException {
        if (kept != null) {
            return new ChunkDirectory(Files.createDirectories(kept), null);
        }
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        sweep(temporary);
        Path made = Files.createTempDirectory(temporary, PREFIX);
        return new ChunkDirectory(
                made, ExclusiveFileLock.tryAcquire(made.resolve(LOCK)).orElseThrow());
    }

    Path path() {
        return path;
    }

    /** Returns the usable disk space in bytes. */
    long freeBytes() {
        try {
            return Os.usableBytes(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void sweep(Path temporary) throws IOException {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(temporary, PREFIX + "*")) {
            for (Path folder : folders) {
                sweepOne(folder);
            }
        }
    }

    /**
     * Deletes a temporary directory whose process has exited. Failures, such as another host deleting it at the same
     * time, are ignored, because they must not prevent this host from storing chunks.
     */
    private static void sweepOne(Path folder) {
        Path lock = folder.resolve(LOCK);
        try {
            if (Files.isWritable(folder) && Files.exists(lock) && !ExclusiveFileLock.isLocked(lock)) {
                delete(folder);
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.log(Level.DEBUG, "cannot delete the temporary chunks of an earlier host process: " + e.toString());
        }
    }

    private static void delete(Path folder) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(folder)) {
            files = all.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path file : files) {
            Files.deleteIfExists(file);
        }
    }

    @Override
    public void close() throws IOException {
        if (claim != null) {
            claim.close();
            delete(path);
        }
    }
}
