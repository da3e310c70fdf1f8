package org.gridspace.job;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gridspace.annotation.Internal;
import org.gridspace.disk.AtomicFiles;
import org.gridspace.disk.ExclusiveFileLock;
import org.gridspace.disk.Os;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;

/** Stores the {@link VoteHistory} of one secured grid. Several programs may change the file at once. Thread-safe. */
@Internal
public record VoteHistoryFile(Path path) {
    private static final int LOCK_ATTEMPTS = 500;
    private static final long LOCK_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Returns the file beside the member's shares, or empty without credentials, where anyone can claim any name. */
    public static Optional<VoteHistoryFile> of(Identity identity) {
        MemberCredentials keys = identity.credentials();
        if (keys == null) {
            return Optional.empty();
        }
        Path folder = OwnerSecret.stateFolder(OwnerSecret.file(identity)).resolve(Share.FOLDER);
        return Optional.of(new VoteHistoryFile(folder.resolve("votes-" + Owner.gridOf(keys) + ".txt")));
    }

    /** Returns the current records for a member's grid, sorted by owner. */
    public static List<OwnerRecord> recordsOf(Identity identity) throws IOException {
        Optional<VoteHistoryFile> file = of(identity);
        return file.isEmpty()
                ? List.of()
                : file.get().read(System.currentTimeMillis()).records();
    }

    /** Returns the history, which is empty if the file does not exist. */
    public VoteHistory read(long nowMillis) throws IOException {
        try {
            return new VoteHistory(new String(Files.readAllBytes(path), StandardCharsets.UTF_8).lines(), nowMillis);
        } catch (NoSuchFileException e) {
            return new VoteHistory(Stream.empty(), nowMillis);
        }
    }

    /** Changes the stored history and returns it. Waits for a few seconds if another program is changing it. */
    public VoteHistory update(long nowMillis, Consumer<VoteHistory> change) throws IOException {
        Path folder = path.resolveSibling("");
        Files.createDirectories(folder, Os.mode(folder, "rwx------"));
        try (var _ = lock()) {
            VoteHistory history = read(nowMillis);
            change.accept(history);
            AtomicFiles.write(sibling(".next"), path, next -> Files.write(next, history.lines()));
            return history;
        }
    }

    private ExclusiveFileLock lock() throws IOException {
        Path file = sibling(".lock");
        for (int attempt = 0; attempt < LOCK_ATTEMPTS; attempt++) {
            Optional<ExclusiveFileLock> lock = ExclusiveFileLock.tryAcquire(file);
            if (lock.isPresent()) {
                return lock.get();
            }
            LockSupport.parkNanos(LOCK_PAUSE_NANOS);
        }
        throw new IOException("another program" + ExclusiveFileLock.describeOwner(file) + " keeps " + path
                + " locked; resume or end that program");
    }

    private Path sibling(String suffix) {
        return path.resolveSibling(path.getFileName() + suffix);
    }
}
