package org.gridspace.server.chunk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.disk.ExclusiveFileLock;
import org.gridspace.disk.Os;
import org.gridspace.disk.OwnFolders;
import org.gridspace.disk.TreeDeleter;
import org.jspecify.annotations.Nullable;

/**
 * The directory in which a host stores chunks (the parts of values that are too large for an entry). A host without a
 * data directory uses a temporary directory, which is deleted on close or, if the process is killed, by the next host
 * process that starts. Thread-safe.
 */
public final class ChunkDirectory implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ChunkDirectory.class.getName());
    private static final String PREFIX = "gridspace-pieces-";
    private static final String LOCK = "lock";
    private static final String CONTENTS = LOCK + "|[0-9a-f]{2}/|\\d+\\.new";

    /** The temporary directories of this process that have not been deleted. */
    private static final Set<Path> TEMPORARY = ConcurrentHashMap.newKeySet();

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
        OwnFolders.find(temporary, PREFIX + "\\d+/").forEach(ChunkDirectory::sweep);
        Path made = Files.createTempDirectory(temporary, PREFIX);
        TEMPORARY.add(made);
        return new ChunkDirectory(
                made, ExclusiveFileLock.tryAcquireRenewed(made.resolve(LOCK)).orElseThrow());
    }

    /** Deletes the temporary directories of this process, which is exiting before its hosts have been closed. */
    public static void deleteTemporary() {
        for (Path folder : TEMPORARY) {
            try {
                delete(folder);
            } catch (IOException e) {
                LOG.log(Level.WARNING, "cannot delete " + folder + "; the next host that starts will delete it: " + e);
            }
        }
    }

    /** Deletes a persistent directory that no space needs any more, unless it is a link or has other files than chunks. */
    public static void deleteKept(Path folder) throws IOException {
        if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS) && OwnFolders.holdsOnly(folder, CONTENTS)) {
            TreeDeleter.delete(folder);
        }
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

    /**
     * Deletes a temporary directory whose process has exited. Failures, such as another host deleting it at the same
     * time, are ignored, because they must not prevent this host from storing chunks.
     */
    private static void sweep(Path folder) {
        Path lock = folder.resolve(LOCK);
        try {
            if (Files.exists(lock) && OwnFolders.holdsOnly(folder, CONTENTS) && !ExclusiveFileLock.isLocked(lock)) {
                delete(folder);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot delete the temporary chunks of an earlier host process: " + e.toString());
        }
    }

    /** Deletes the lock last, so that the next host finishes an interrupted deletion. */
    private static synchronized void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        TreeDeleter.empty(folder, folder.resolve(LOCK));
        TreeDeleter.delete(folder);
        TEMPORARY.remove(folder);
    }

    @Override
    public void close() throws IOException {
        if (claim != null) {
            claim.close();
            delete(path);
        }
    }
}
