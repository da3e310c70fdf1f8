package org.gridspace.server.replication.disk;

import java.io.File;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/**
 * Stores the snapshots of one space. The two newest snapshots are retained, together with the log entries after the
 * older of the two. If the newest is damaged, the state can then be recovered from the older snapshot and the log. In
 * addition, a follower that lags by less than one snapshot interval can catch up from the log alone.
 * {@link #getLatestSnapshot} only reads a field, because Ratis calls it for every request. Thread-safe.
 */
public final class SnapshotStore implements StateMachineStorage {
    private static final Logger LOG = System.getLogger(SnapshotStore.class.getName());
    private static final int RETAINED_SNAPSHOTS = 2;

    private final Path directory;
    private volatile @Nullable LatestSnapshot latest;
    /** A snapshot that has been verified but not loaded yet. */
    private @Nullable VerifiedSnapshot checked;

    public SnapshotStore(Path directory) {
        this.directory = directory;
    }

    public Path directory() {
        return directory;
    }

    /** Lists the snapshots in a directory by file name, oldest first. */
    public static List<SnapshotFile> list(Path directory) throws IOException {
        List<SnapshotFile> found = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
                files.forEach(file -> SnapshotFile.named(file).ifPresent(found::add));
            }
        }
        found.sort(SnapshotFile.BY_INDEX);
        return found;
    }

    /** Returns the newest intact snapshot in a directory, or null if there is none. Changes no files. */
    static @Nullable VerifiedSnapshot newest(Path directory, SnapshotEngineLoader reader) throws IOException {
        List<SnapshotFile> found = list(directory);
        for (int i = found.size() - 1; i >= 0; i--) {
            try {
                return found.get(i).check(reader);
            } catch (StorageDamagedException e) {
                LOG.log(
                        Level.WARNING,
                        "skipping a damaged snapshot and trying to recover from older data: " + e.getMessage());
            }
        }
        return null;
    }

    /** Records a snapshot that has just been verified, so that {@link #load} does not verify it again. */
    public synchronized void checked(@Nullable VerifiedSnapshot whole) {
        checked = whole;
    }

    /**
     * Makes the newest intact snapshot the latest one and returns it, or returns null if there is none. Damaged
     * snapshots are renamed.
     */
    public synchronized @Nullable VerifiedSnapshot load() throws IOException {
        Files.createDirectories(directory);
        removeUnfinished();
        VerifiedSnapshot known = checked;
        checked = null;
        List<SnapshotFile> found = list(directory);
        for (int i = found.size() - 1; i >= 0; i--) {
            SnapshotFile snapshot = found.get(i);
            VerifiedSnapshot whole;
            try {
                whole = known != null && known.file().equals(snapshot)
                        ? known
                        : snapshot.check(SnapshotEngineLoader.NONE);
            } catch (StorageDamagedException e) {
                Path aside = snapshot.path().resolveSibling(snapshot.path().getFileName() + ".damaged");
                Files.move(snapshot.path(), aside, StandardCopyOption.REPLACE_EXISTING);
                LOG.log(
                        Level.WARNING,
                        "renamed a damaged snapshot to " + aside + "; trying to recover from older data: "
                                + e.getMessage());
                continue;
            }
            SnapshotFile.force(snapshot.path());
            DirectorySync.force(directory);
            DirectorySync.force(Objects.requireNonNull(directory.getParent())); // Ratis renames a received folder
            adopt(snapshot);
            return whole;
        }
        latest = null;
        return null;
    }

    private void removeUnfinished() throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                if (SnapshotFile.isUnfinished(file)) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Makes the given snapshot the latest one. */
    public synchronized void adopt(SnapshotFile snapshot) throws IOException {
        latest = new LatestSnapshot(snapshot);
    }

    /**
     * Returns the index up to which the log may be purged, which is that of the older retained snapshot, or -1 if there
     * are fewer than two.
     */
    public synchronized long purgeIndex() throws IOException {
        List<SnapshotFile> found = list(directory);
        return found.size() < RETAINED_SNAPSHOTS
                ? -1
                : found.get(found.size() - RETAINED_SNAPSHOTS).index();
    }

    /** Returns the size of the latest snapshot, or 0 if there is none. */
    public long latestBytes() {
        LatestSnapshot snapshot = latest;
        return snapshot == null ? 0 : snapshot.files().get(0).getFileSize();
    }

    /** Returns the size of the log segments that end in a range of indexes, both inclusive. */
    public long logBytes(long from, long to) throws IOException {
        return LogSegmentFile.in(directory.resolveSibling(StorageCheck.CURRENT)).stream()
                .filter(segment -> !segment.isOpen() && segment.last() >= from && segment.last() <= to)
                .mapToLong(segment -> segment.path().toFile().length()) // 0 if it has just been purged
                .sum();
    }

    /** Measures all files of the replica, including its log. */
    public long folderBytes() {
        return bytesOf(directory.resolveSibling(".").toFile());
    }

    /** Counts a file that is deleted meanwhile as empty. */
    private static long bytesOf(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(SnapshotStore::bytesOf).sum();
    }

    @Override
    public void init(RaftStorage raftStorage) {}

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return latest;
    }

    @Override
    public void format() {}

    @Override
    public synchronized void cleanupOldSnapshots(SnapshotRetentionPolicy policy) throws IOException {
        List<SnapshotFile> found = list(directory);
        for (SnapshotFile old : found.subList(0, Math.max(0, found.size() - RETAINED_SNAPSHOTS))) {
            Files.deleteIfExists(old.path());
            Files.deleteIfExists(
                    MD5FileUtil.getDigestFileForFile(old.path().toFile()).toPath());
        }
    }

    /** Describes a file without a digest, which Ratis computes while it sends the file to another host. */
    @SuppressWarnings("NullAway") // Ratis accepts null for "not computed yet"
    public static FileInfo withoutDigest(Path path) {
        return new FileInfo(path, null);
    }

    private record LatestSnapshot(SnapshotFile file, TermIndex termIndex, List<FileInfo> files)
            implements SnapshotInfo {
        LatestSnapshot(SnapshotFile file) {
            this(file, TermIndex.valueOf(file.term(), file.index()), List.of(withoutDigest(file.path())));
        }

        @Override
        public TermIndex getTermIndex() {
            return termIndex;
        }

        @Override
        public List<FileInfo> getFiles() {
            return files;
        }
    }
}
