package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.vocabulary.FoundEntry;

/** Entries on their way into one answer, as many as it may have. */
public final class Batch {
    private final long mostEntries;
    private final long mostBytes;
    private final List<FoundEntry> entries = new ArrayList<>();
    private final LongArrayList expiries = new LongArrayList();
    private long bytes;

    public Batch(long wanted, EngineLimits limits) {
        mostEntries = Math.min(wanted, limits.batchEntries());
        mostBytes = limits.batchBytes();
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    public boolean isFull() {
        return entries.size() >= mostEntries;
    }

    /** Whether an entry with these fields goes in; the first one always does. */
    public boolean hasRoomFor(byte[] fields) {
        return !isFull() && (entries.isEmpty() || bytes + FoundEntry.OVERHEAD_BYTES + fields.length <= mostBytes);
    }

    public void add(FoundEntry entry, long expiresAtMillis) {
        entries.add(entry);
        expiries.add(expiresAtMillis);
        bytes += entry.bytes();
    }

    public List<FoundEntry> entries() {
        return List.copyOf(entries);
    }

    /** When the leases of the entries end, in their order. */
    public long[] expiries() {
        return expiries.toLongArray();
    }
}
