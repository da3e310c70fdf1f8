package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles batches of commands that were split across several log entries. If a leader failed before writing the
 * last part, every replica discards the incomplete batch at the same entry. Confined to the thread that reads the log.
 */
public final class BatchReassembler {
    private final List<LogEntryFormat.BatchPart> parts = new ArrayList<>();

    /** Accepts the next entry. Returns the bytes of the batch that it completes, or null if more parts are needed. */
    @Nullable
    public ByteString next(ByteString entry) throws IOException {
        if (!LogEntryFormat.isPart(entry)) {
            parts.clear();
            return entry;
        }
        LogEntryFormat.BatchPart part = LogEntryFormat.part(entry);
        if (!parts.isEmpty() && !part.follows(parts.get(parts.size() - 1))) {
            parts.clear();
        }
        if (parts.isEmpty() && part.part() != 0) {
            throw new IOException("part " + part.part()
                    + " of a batch of commands is in the space's log, but the earlier parts are missing");
        }
        parts.add(part);
        if (!part.isLast()) {
            return null;
        }
        ByteString whole = ByteString.EMPTY;
        for (LogEntryFormat.BatchPart each : parts) {
            whole = whole.concat(each.bytes());
        }
        parts.clear();
        return whole;
    }

    /** Returns whether no incomplete batch is buffered, so that the replica's state alone is complete. */
    public boolean isEmpty() {
        return parts.isEmpty();
    }

    /** Discards the buffered parts after a snapshot has been loaded. */
    public void clear() {
        parts.clear();
    }
}
