package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.replication.peers.LogEnd;
import org.gridspace.server.replication.peers.Voters;
import org.jspecify.annotations.Nullable;

/**
 * Finds out how much of a space's log can be used: everything without a gap from the snapshot on. What the snapshot has, too, may be damaged or missing. Nothing is changed.
 * Confined to one thread.
 */
final class LogCheck {
    private final Path directory;
    private final LogEnd snapshot;
    private final List<SegmentScan.Content> contents = new ArrayList<>();
    private final List<Stretch> used = new ArrayList<>();
    /** That of what is used; before the first entry if nothing is. */
    private LogEnd end = LogEnd.NONE;

    private LogCheck(Path directory, LogEnd snapshot) {
        this.directory = directory;
        this.snapshot = snapshot;
    }

    /**
     * What was found.
     *
     * @param contents all files of the log
     * @param used what can be used of them
     * @param end how far the snapshot and the log go together
     * @param loss what is missing behind that; null if nothing is
     */
    record Result(
            List<SegmentScan.Content> contents,
            List<Stretch> used,
            LogEnd end,
            @Nullable Loss loss) {
        /** Whether there's something behind the last entry that may have been another one. */
        boolean isTorn() {
            SegmentScan.Content last = contents.isEmpty() ? null : contents.get(contents.size() - 1);
            return loss == null && last != null && last.segment().isOpen() && last.hasRest();
        }
    }

    /**
     * Looks.
     *
     * @param directory where the log is
     * @param snapshot the end of the snapshot that is used; {@link LogEnd#NONE} without one
     * @param acknowledged the last entry that is known to have been acknowledged; -1 if none is
     */
    static Result of(Path directory, LogEnd snapshot, long acknowledged) throws IOException {
        return new LogCheck(directory, snapshot).run(acknowledged);
    }

    private Result run(long acknowledged) throws IOException {
        long least = acknowledged;
        var room = new SegmentScan.Room();
        for (Segment segment : Segment.in(directory)) {
            contents.add(SegmentScan.scan(segment, room));
            least = Math.max(least, segment.last());
        }
        long next = -1; // where the log goes on behind a gap
        for (SegmentScan.Content content : contents) {
            for (Stretch stretch : content.stretches()) {
                if (next < 0 && !isAdded(stretch)) {
                    next = stretch.first();
                }
            }
        }
        if (end.index() < snapshot.index()) {
            used.clear(); // Ratis can't go on from a log that ends before its snapshot
        }
        LogEnd reached = reached();
        long from = reached.index() + 1;
        Loss loss = next < 0 && least < from ? null : loss(from, Math.max(from, next < 0 ? least : next - 1));
        return new Result(contents, used, reached, loss);
    }

    /** False if there is a gap before it that matters. */
    private boolean isAdded(Stretch stretch) {
        boolean isCovered = stretch.first() <= snapshot.index() + 1;
        if (used.isEmpty() ? isCovered : stretch.follows(end)) {
            used.add(stretch);
            end = stretch.end();
            return true;
        }
        if (isCovered && (end.index() <= snapshot.index() || stretch.end().index() >= end.index())) {
            used.clear();
            used.add(stretch);
            end = stretch.end();
        }
        return isCovered;
    }

    private LogEnd reached() {
        Voters voters = snapshot.voters();
        for (Stretch stretch : used) {
            voters = voters.newest(stretch.end().voters());
        }
        LogEnd last = end.index() >= snapshot.index() ? end : snapshot;
        return new LogEnd(last.term(), last.index(), voters);
    }

    private Loss loss(long from, long to) {
        SegmentScan.Content holder = null;
        for (SegmentScan.Content content : contents) {
            Segment segment = content.segment();
            holder = segment.first() <= from && (segment.isOpen() || segment.last() >= from) ? content : holder;
        }
        if (holder == null) {
            return new Loss(directory, -1, "no file of the log has them", from, to);
        }
        Path file = holder.segment().path();
        if (!holder.isHeaderWhole()) {
            return new Loss(file, 0, "it doesn't begin like a file of the log", from, to);
        }
        int at = holder.stretches().stream()
                .filter(stretch -> stretch.end().index() < from)
                .mapToInt(Stretch::to)
                .max()
                .orElse(SegmentScan.HEADER.length);
        return new Loss(file, at, at >= holder.used() ? "it ends there" : "what is there can't be read", from, to);
    }
}
