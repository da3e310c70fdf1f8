package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.replication.peers.LogEnd;
import org.gridspace.server.replication.peers.Voters;
import org.jspecify.annotations.Nullable;

/**
 * Determines how much of a space's log is usable. The usable part is the gapless sequence of entries after the
 * snapshot. Entries that the snapshot covers may be damaged or missing. Changes no files. Confined to one thread.
 */
final class LogIntegrityCheck {
    private final Path directory;
    private final LogEnd snapshot;
    private final List<LogSegmentScanner.Content> contents = new ArrayList<>();
    private final List<LogEntryRange> used = new ArrayList<>();
    /** The end of the usable entries; {@link LogEnd#NONE} if there are none. */
    private LogEnd end = LogEnd.NONE;

    private LogIntegrityCheck(Path directory, LogEnd snapshot) {
        this.directory = directory;
        this.snapshot = snapshot;
    }

    /**
     * The result of the check.
     *
     * @param contents all segment files of the log
     * @param used the usable ranges of entries
     * @param end the last entry covered by the snapshot and the usable log
     * @param loss the entries that are missing after {@code end}, or null if none are
     */
    record Result(
            List<LogSegmentScanner.Content> contents,
            List<LogEntryRange> used,
            LogEnd end,
            @Nullable MissingLogEntries loss) {
        /** Returns whether the last entry is followed by data that may be a partly written entry. */
        boolean isTorn() {
            LogSegmentScanner.Content last = contents.isEmpty() ? null : contents.get(contents.size() - 1);
            return loss == null && last != null && last.segment().isOpen() && last.hasTrailingData();
        }
    }

    /**
     * Checks a log.
     *
     * @param directory the directory of the log
     * @param snapshot the last entry in the snapshot, or {@link LogEnd#NONE} if there is no snapshot
     * @param acknowledged the index of the last entry known to be acknowledged, or -1
     */
    static Result of(Path directory, LogEnd snapshot, long acknowledged) throws IOException {
        return new LogIntegrityCheck(directory, snapshot).run(acknowledged);
    }

    private Result run(long acknowledged) throws IOException {
        long least = acknowledged;
        var buffer = new LogSegmentScanner.ReadBuffer();
        for (LogSegmentFile segment : LogSegmentFile.in(directory)) {
            contents.add(LogSegmentScanner.scan(segment, buffer));
            least = Math.max(least, segment.last());
        }
        long next = -1; // the first index after a gap
        for (LogSegmentScanner.Content content : contents) {
            for (LogEntryRange range : content.ranges()) {
                if (next < 0 && !tryAppend(range)) {
                    next = range.first();
                }
            }
        }
        if (end.index() < snapshot.index()) {
            used.clear(); // Ratis cannot continue a log that ends before its snapshot
        }
        LogEnd usableEnd = usableEnd();
        long from = usableEnd.index() + 1;
        MissingLogEntries loss =
                next < 0 && least < from ? null : loss(from, Math.max(from, next < 0 ? least : next - 1));
        return new Result(contents, used, usableEnd, loss);
    }

    /**
     * Adds a range to the usable log if it is needed. Returns false if a gap that the snapshot does not cover precedes
     * it.
     */
    private boolean tryAppend(LogEntryRange range) {
        boolean isCovered = range.first() <= snapshot.index() + 1;
        if (used.isEmpty() ? isCovered : range.follows(end)) {
            used.add(range);
            end = range.end();
            return true;
        }
        if (isCovered && (end.index() <= snapshot.index() || range.end().index() >= end.index())) {
            used.clear();
            used.add(range);
            end = range.end();
        }
        return isCovered;
    }

    private LogEnd usableEnd() {
        Voters voters = snapshot.voters();
        for (LogEntryRange range : used) {
            voters = voters.newest(range.end().voters());
        }
        LogEnd last = end.index() >= snapshot.index() ? end : snapshot;
        return new LogEnd(last.term(), last.index(), voters);
    }

    private MissingLogEntries loss(long from, long to) {
        LogSegmentScanner.Content holder = null;
        for (LogSegmentScanner.Content content : contents) {
            LogSegmentFile segment = content.segment();
            holder = segment.first() <= from && (segment.isOpen() || segment.last() >= from) ? content : holder;
        }
        if (holder == null) {
            return new MissingLogEntries(directory, -1, "no log file contains them", from, to);
        }
        Path file = holder.segment().path();
        if (!holder.hasValidHeader()) {
            return new MissingLogEntries(file, 0, "the log file header is invalid", from, to);
        }
        int at = holder.ranges().stream()
                .filter(range -> range.end().index() < from)
                .mapToInt(LogEntryRange::to)
                .max()
                .orElse(LogSegmentScanner.HEADER.length);
        return new MissingLogEntries(
                file, at, at >= holder.used() ? "the file ends there" : "the data there is corrupt", from, to);
    }
}
