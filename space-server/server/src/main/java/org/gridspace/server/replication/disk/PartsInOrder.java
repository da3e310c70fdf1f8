package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Puts batches that were cut into parts together again. The parts of a leader that failed before the last one are dropped, on every
 * replica at the same entry. Confined to the thread that reads the log.
 */
public final class PartsInOrder {
    private final List<EntryFormat.Part> parts = new ArrayList<>();

    /** The next entry; answers the batch's bytes that are complete with it, or null. */
    @Nullable
    public ByteString next(ByteString entry) throws IOException {
        if (!EntryFormat.isPart(entry)) {
            parts.clear();
            return entry;
        }
        EntryFormat.Part part = EntryFormat.part(entry);
        if (!parts.isEmpty() && !part.follows(parts.get(parts.size() - 1))) {
            parts.clear();
        }
        if (parts.isEmpty() && part.part() != 0) {
            throw new IOException("part " + part.part() + " of a batch comes without the earlier ones");
        }
        parts.add(part);
        if (!part.isLast()) {
            return null;
        }
        ByteString whole = ByteString.EMPTY;
        for (EntryFormat.Part each : parts) {
            whole = whole.concat(each.bytes());
        }
        parts.clear();
        return whole;
    }

    /** Whether nothing is kept for entries to come: the state is complete without this. */
    public boolean isEmpty() {
        return parts.isEmpty();
    }

    /** Starts anew, after a snapshot. */
    public void clear() {
        parts.clear();
    }
}
