package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.Long2ObjectLinkedOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectMap;

/**
 * Remembers the entries that have most recently come back after a take, so that inspection clients can name one that keeps
 * returning. No behavior depends on this table, and snapshots do not contain it. A row may outlast its entry, so that
 * removing an entry costs nothing.
 */
public final class ReturnedEntries {
    private static final int MAX_ROWS = 1024;

    private final Long2ObjectLinkedOpenHashMap<Row> rows = new Long2ObjectLinkedOpenHashMap<>();

    /**
     * The returns of one entry, without the failed attempts that {@link AttemptTable} counts.
     *
     * @param session the session that returned it last; 0 if unknown
     */
    public record Row(int count, String cause, long session, long atMillis) {
        private static final Row NONE = new Row(0, "", 0, 0);
    }

    /** Counts a return from an ordinary transaction, or from a take that was never acknowledged. */
    public void returned(long id, String cause, long session, long nowMillis) {
        int before = of(id).count;
        put(id, new Row(Math.max(before, before + 1), cause, session, nowMillis));
    }

    /** Returns the row of an entry, whose count is 0 if it has none. */
    public Row of(long id) {
        return rows.getOrDefault(id, Row.NONE);
    }

    /** Records that an entry has failed attempts. */
    void failed(long id) {
        put(id, of(id));
    }

    /** Forgets an entry, which then starts with no returns. */
    void forget(long id) {
        rows.remove(id);
    }

    private void put(long id, Row row) {
        rows.putAndMoveToLast(id, row);
        if (rows.size() > MAX_ROWS) {
            rows.removeFirst();
        }
    }

    /** Returns the rows by entry ID, with the latest return last. */
    public Long2ObjectMap<Row> rows() {
        return rows;
    }
}
