package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots of one space. {@link #getLatestSnapshot}, which Ratis asks for with every request, is a field. Two are kept, and the log since
 * the older one: if the newest is damaged, the other one is completed from the log, and a follower that missed less than a
 * snapshot's worth needs none. Thread-safe.
 */
public final class SnapshotShelf implements StateMachineStorage {
    private static final Logger LOG = System.getLogger(SnapshotShelf.class.getName());
    private static final int KEPT = 2;

    private final Path directory;
    private volatile @Nullable Picture latest;
    /** One that was found to be whole, and hasn't been used since. */
    private @Nullable WholeSnapshot checked;

    public SnapshotShelf(Path directory) {
        this.directory = directory;
    }

    public Path directory() {
        return directory;
    }

    /** The snapshots in a directory by their names, the oldest first. */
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

    /** The newest snapshot in a directory that isn't damaged; null if there is none. Nothing is changed. */
    static @Nullable WholeSnapshot newest(Path directory, ImageReader reader) throws IOException {
        List<SnapshotFile> found = list(directory);
        for (int i = found.size() - 1; i >= 0; i--) {
            try {
                return found.get(i).check(reader);
            } catch (StorageDamaged e) {
                LOG.log(Level.WARNING, "a snapshot is passed over: " + e.getMessage());
            }
        }
        return null;
    }

    /** This one is whole: whoever has just looked at it needn't do so again. */
    public synchronized void checked(@Nullable WholeSnapshot whole) {
        checked = whole;
    }

    /** The newest snapshot that isn't damaged becomes the latest one; null if there is none. */
    public synchronized @Nullable WholeSnapshot load() throws IOException {
        Files.createDirectories(directory);
        removeUnfinished();
        WholeSnapshot known = checked;
        checked = null;
        List<SnapshotFile> found = list(directory);
        for (int i = found.size() - 1; i >= 0; i--) {
            SnapshotFile snapshot = found.get(i);
            WholeSnapshot whole;
            try {
                whole = known != null && known.file().equals(snapshot) ? known : snapshot.check(ImageReader.NONE);
            } catch (StorageDamaged e) {
                Path aside = snapshot.path().resolveSibling(snapshot.path().getFileName() + ".damaged");
                Files.move(snapshot.path(), aside, StandardCopyOption.REPLACE_EXISTING);
                LOG.log(Level.WARNING, "a snapshot is passed over, and kept as " + aside + ": " + e.getMessage());
                continue;
            }
            SnapshotFile.force(snapshot.path());
            FolderForce.force(directory);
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

    /** This one is the latest from here on. */
    public synchronized void adopt(SnapshotFile snapshot) throws IOException {
        latest = new Picture(snapshot);
    }

    /** The index up to which the log isn't needed any more: the older of the kept snapshots; -1 if there is but one. */
    public synchronized long purgeIndex() throws IOException {
        List<SnapshotFile> found = list(directory);
        return found.size() < KEPT ? -1 : found.get(found.size() - KEPT).index();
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
        for (SnapshotFile old : found.subList(0, Math.max(0, found.size() - KEPT))) {
            Files.deleteIfExists(old.path());
            Files.deleteIfExists(
                    MD5FileUtil.getDigestFileForFile(old.path().toFile()).toPath());
        }
    }

    private record Picture(SnapshotFile file, TermIndex termIndex, List<FileInfo> files) implements SnapshotInfo {
        Picture(SnapshotFile file) {
            this(file, TermIndex.valueOf(file.term(), file.index()), List.of(undigested(file.path())));
        }

        /** The digest is made when a snapshot is sent to another host. */
        @SuppressWarnings("NullAway") // Ratis takes null for "not known yet"
        private static FileInfo undigested(Path path) {
            return new FileInfo(path, null);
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
