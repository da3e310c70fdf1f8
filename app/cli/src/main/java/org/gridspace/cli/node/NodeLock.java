package org.gridspace.cli.node;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.gridspace.discovery.NodeCard;
import org.gridspace.disk.AtomicFiles;
import org.gridspace.disk.ExclusiveFileLock;
import org.gridspace.disk.Os;

/**
 * Reserves a directory for one node, with two file locks. All users may test the public lock to learn whether the node
 * runs. Any of them could therefore hold a read lock on that file, so only the private lock keeps a second node out.
 * Thread-safe.
 */
public final class NodeLock implements AutoCloseable {
    private static final String PRIVATE = "rw-------";

    private final ExclusiveFileLock privateLock;
    private final ExclusiveFileLock publicLock;

    private NodeLock(ExclusiveFileLock privateLock, ExclusiveFileLock publicLock) {
        this.privateLock = privateLock;
        this.publicLock = publicLock;
    }

    /** Takes both locks. Returns an empty optional if another node runs in the directory. */
    static Optional<NodeLock> tryAcquire(Path home) throws IOException {
        Optional<ExclusiveFileLock> own = lockPrivately(NodeCard.folderIn(home).resolve("private-lock"));
        if (own.isEmpty()) {
            return Optional.empty();
        }
        Optional<ExclusiveFileLock> shown = Optional.empty();
        try {
            shown = lockPublicly(NodeCard.claimIn(home));
            return shown.map(lock -> new NodeLock(own.get(), lock));
        } finally {
            if (shown.isEmpty()) {
                own.get().close();
            }
        }
    }

    private static Optional<ExclusiveFileLock> lockPrivately(Path file) throws IOException {
        try {
            Files.createFile(file, Os.mode(file, PRIVATE));
        } catch (FileAlreadyExistsException e) {
            Os.setMode(file, PRIVATE);
        }
        return ExclusiveFileLock.tryAcquire(file);
    }

    /** Replaces the file if only readers have locked it. */
    private static Optional<ExclusiveFileLock> lockPublicly(Path file) throws IOException {
        Optional<ExclusiveFileLock> lock = ExclusiveFileLock.tryAcquire(file);
        if (lock.isPresent() || ExclusiveFileLock.isLocked(file)) {
            return lock;
        }
        Path fresh = file.resolveSibling("new-lock");
        Files.deleteIfExists(fresh);
        lock = lockPrivately(fresh);
        AtomicFiles.move(Os.setMode(fresh, "rw-r--r--"), file);
        return lock;
    }

    @Override
    public void close() throws IOException {
        try (privateLock) {
            publicLock.close();
        }
    }
}
