package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.gridspace.disk.AtomicFiles;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a log directory so that it contains only the usable entries, because Ratis reads every file there. If needed
 * entries are lost, the original files are preserved in another directory. Confined to one thread.
 */
final class LogRepair {
    private static final Logger LOG = System.getLogger(LogRepair.class.getName());
    private static final String REPAIRED_FILE = "mended";

    private final Path directory;
    private final LogIntegrityCheck.Result found;
    private final @Nullable Path lostDirectory;

    private LogRepair(Path directory, LogIntegrityCheck.Result found, @Nullable Path lostDirectory) {
        this.directory = directory;
        this.found = found;
        this.lostDirectory = lostDirectory;
    }

    /**
     * Repairs a log.
     *
     * @param directory the directory of the log
     * @param lostDirectory the directory in which to preserve the damaged files, or null if no entries are lost
     */
    static void repair(Path directory, LogIntegrityCheck.Result found, @Nullable Path lostDirectory)
            throws IOException {
        new LogRepair(directory, found, lostDirectory).run();
    }

    private void run() throws IOException {
        boolean changed = false;
        for (LogSegmentScanner.Content content : found.contents()) {
            List<LogEntryRange> used = found.used().stream()
                    .filter(range -> range.segment().equals(content.segment()))
                    .toList();
            if (used.isEmpty() && isNext(content) || isComplete(content, used)) {
                truncate(content, used);
            } else {
                changed = true;
                preserve(content.segment());
                repair(content, used);
            }
        }
        if (changed) {
            DirectorySync.force(directory);
        }
    }

    /** Returns whether the file is the open segment that was created for the next entries. */
    private boolean isNext(LogSegmentScanner.Content content) {
        return content.segment().isOpen()
                && content.hasValidHeader()
                && content.segment().first() == found.end().index() + 1;
    }

    /** Returns whether the file contains all entries that its name indicates, possibly followed by other data. */
    private static boolean isComplete(LogSegmentScanner.Content content, List<LogEntryRange> used) {
        LogSegmentFile segment = content.segment();
        return content.hasValidHeader()
                && used.size() == 1
                && used.get(0).from() == LogSegmentScanner.HEADER.length
                && used.get(0).first() == segment.first()
                && (segment.isOpen() || used.get(0).end().index() == segment.last());
    }

    /**
     * Removes a partly written entry or preallocated zeros after the last entry. Ratis fails if more than 1 MiB of
     * zeros follows an entry larger than 512 KiB.
     */
    private void truncate(LogSegmentScanner.Content content, List<LogEntryRange> used) throws IOException {
        int end = used.isEmpty() ? LogSegmentScanner.HEADER.length : used.get(0).to();
        if (content.size() == end) {
            return;
        }
        LogSegmentFile segment = content.segment();
        if (lostDirectory != null && content.used() > end) {
            preserve(segment);
            replace(segment, segment, used);
            return;
        }
        try (FileChannel channel = FileChannel.open(segment.path(), StandardOpenOption.WRITE)) {
            channel.truncate(end);
            channel.force(true);
        }
    }

    private void preserve(LogSegmentFile segment) throws IOException {
        if (lostDirectory == null) {
            return;
        }
        Path kept =
                Files.createDirectories(lostDirectory).resolve(segment.path().getFileName());
        AtomicFiles.linkOrCopy(segment.path(), kept);
    }

    private void repair(LogSegmentScanner.Content content, List<LogEntryRange> used) throws IOException {
        LogSegmentFile segment = content.segment();
        if (used.isEmpty()) {
            if (lostDirectory == null && content.used() > LogSegmentScanner.HEADER.length) {
                LOG.log(
                        Level.WARNING,
                        segment.path() + " is incomplete and is being deleted; no data is lost,"
                                + " because the snapshot covers its entries");
            }
            Files.delete(segment.path());
            return;
        }
        LogSegmentFile now = segment.with(
                used.get(0).first(),
                segment.isOpen() ? -1 : used.get(used.size() - 1).end().index());
        replace(segment, now, used);
    }

    private void replace(LogSegmentFile segment, LogSegmentFile now, List<LogEntryRange> used) throws IOException {
        Path mended = directory.resolve(REPAIRED_FILE);
        write(mended, segment, used);
        AtomicFiles.move(mended, now.path());
        if (!now.path().equals(segment.path())) {
            Files.delete(segment.path());
        }
    }

    private static void write(Path target, LogSegmentFile segment, List<LogEntryRange> used) throws IOException {
        byte[] bytes = Files.readAllBytes(segment.path());
        try (OutputStream out = Files.newOutputStream(target)) {
            out.write(LogSegmentScanner.HEADER);
            for (LogEntryRange range : used) {
                out.write(bytes, range.from(), range.to() - range.from());
            }
        }
        SnapshotFile.force(target);
    }
}
