package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2IntMap;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.EntryTable;
import org.gridspace.vocabulary.Refusal;

/**
 * Limits the number and total size of the entries that the sessions of one scope, such as the tasks of one job, have in
 * the space.
 *
 * <p>Entries that have left the space are deducted lazily, by a scan that starts when the quota is exhausted. The scan
 * runs at most every {@value #PAUSE_MILLIS} ms unless it frees many entries, so that a session that keeps writing at
 * the limit cannot overload the space.
 */
public final class ScopeQuota {
    /** Maximum number of entries. */
    public static final int MAX_ENTRIES = 10_000;
    /** Maximum total size of the entries: 64 MiB. */
    static final long MAX_BYTES = 64L << 20;

    private static final long PAUSE_MILLIS = 100;
    private static final int LARGE_CLEANUP_ENTRIES = MAX_ENTRIES / 10;

    private Long2IntOpenHashMap written = new Long2IntOpenHashMap();
    private boolean shared; // true while a snapshot refers to the map
    private long bytes;
    private long nextPurgeMillis = Long.MIN_VALUE;

    /**
     * Checks that the quota allows writing the given number of entries and bytes.
     *
     * @throws OutOfScopeException if the quota would be exceeded
     */
    public void require(int entries, long moreBytes, long nowMillis, EntryTable table) {
        if (hasRoom(entries, moreBytes)) {
            return;
        }
        if (entries <= MAX_ENTRIES && moreBytes <= MAX_BYTES && nowMillis >= nextPurgeMillis) {
            int before = written.size();
            purgeRemovedEntries(table);
            nextPurgeMillis = before - written.size() >= LARGE_CLEANUP_ENTRIES
                    ? nowMillis
                    : SpaceTime.after(nowMillis, PAUSE_MILLIS);
        }
        if (!hasRoom(entries, moreBytes)) {
            throw new OutOfScopeException(
                    Refusal.LIMIT,
                    "the write would exceed the limit on the number or total size of the entries that a job's tasks may"
                            + " have in the space; take the entries that are no longer needed");
        }
    }

    /** Charges a newly written entry to the quota. */
    public void written(long id, int entryBytes) {
        copyIfShared();
        written.put(id, entryBytes);
        bytes += entryBytes;
    }

    int entries() {
        return written.size();
    }

    /**
     * Returns the size in bytes of each entry, by entry ID, for a snapshot. The returned map is never modified
     * afterwards.
     */
    public Long2IntOpenHashMap freeze() {
        shared = true;
        return written;
    }

    private void copyIfShared() {
        if (shared) {
            written = written.clone();
            shared = false;
        }
    }

    public long nextPurgeMillis() {
        return nextPurgeMillis;
    }

    public void nextPurgeMillis(long millis) {
        nextPurgeMillis = millis;
    }

    private boolean hasRoom(int entries, long moreBytes) {
        return written.size() + (long) entries <= MAX_ENTRIES && bytes + moreBytes <= MAX_BYTES;
    }

    /** Deducts the entries that no longer exist. */
    public void purgeRemovedEntries(EntryTable table) {
        copyIfShared();
        for (var each = written.long2IntEntrySet().fastIterator(); each.hasNext(); ) {
            Long2IntMap.Entry entry = each.next();
            if (!table.contains(entry.getLongKey())) {
                bytes -= entry.getIntValue();
                each.remove();
            }
        }
    }
}
