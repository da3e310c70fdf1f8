package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2IntMap;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.EntryTable;
import org.gridspace.vocabulary.Refusal;

/**
 * What the sessions of one scope have written and is still there. Those that have gone are forgotten only when there is no room, and then at
 * most every {@value #PAUSE_MILLIS} ms unless much is gained: one that writes against the bound mustn't cost the space more than that.
 */
public final class ScopeQuota {
    /** Living entries. */
    public static final int MOST_ENTRIES = 10_000;
    /** Their bytes: 64 MiB. */
    static final long MOST_BYTES = 64L << 20;

    private static final long PAUSE_MILLIS = 100;
    private static final int MUCH = MOST_ENTRIES / 10;

    private Long2IntOpenHashMap written = new Long2IntOpenHashMap();
    private boolean shared; // with an image
    private long bytes;
    private long forgetAgainMillis = Long.MIN_VALUE;

    /** Makes sure that so many entries of so many bytes may be written. */
    public void require(int entries, long moreBytes, long nowMillis, EntryTable table) {
        if (hasRoom(entries, moreBytes)) {
            return;
        }
        if (entries <= MOST_ENTRIES && moreBytes <= MOST_BYTES && nowMillis >= forgetAgainMillis) {
            int before = written.size();
            forgetGone(table);
            forgetAgainMillis = before - written.size() >= MUCH ? nowMillis : SpaceTime.after(nowMillis, PAUSE_MILLIS);
        }
        if (!hasRoom(entries, moreBytes)) {
            throw new OutOfScope(Refusal.LIMIT, "too many entries, or bytes of them, are there for this job");
        }
    }

    /** An entry was written. */
    public void written(long id, int itsBytes) {
        own();
        written.put(id, itsBytes);
        bytes += itsBytes;
    }

    int entries() {
        return written.size();
    }

    long bytes() {
        return bytes;
    }

    /** Bytes by entry, as they are now; nobody changes that map any more. */
    public Long2IntOpenHashMap freeze() {
        shared = true;
        return written;
    }

    private void own() {
        if (shared) {
            written = written.clone();
            shared = false;
        }
    }

    public long forgetAgainMillis() {
        return forgetAgainMillis;
    }

    public void forgetAgainMillis(long millis) {
        forgetAgainMillis = millis;
    }

    private boolean hasRoom(int entries, long moreBytes) {
        return written.size() + (long) entries <= MOST_ENTRIES && bytes + moreBytes <= MOST_BYTES;
    }

    /** Forgets what is no longer there. */
    public void forgetGone(EntryTable table) {
        own();
        for (var each = written.long2IntEntrySet().fastIterator(); each.hasNext(); ) {
            Long2IntMap.Entry entry = each.next();
            if (!table.contains(entry.getLongKey())) {
                bytes -= entry.getIntValue();
                each.remove();
            }
        }
    }
}
