package org.gridspace.server.engine.session;

import java.util.List;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.jspecify.annotations.Nullable;

/**
 * A query result that a client reads page by page: the matching entries up to a maximum entry ID, in ascending order of
 * ID. The client sends its position with each request. The match set remembers where the previous page and the next
 * page start, and computes from these positions how many entries the client may still read. A request for a page can
 * therefore be retried.
 */
public final class MatchSet extends LeasedQuery {
    private static final int NO_QUEUE = 0; // new entries are never matched against a match set

    private final long upToEntry;
    private final long maxEntries;
    private long lastPage;
    private long beforeLastPage;
    private long nextPage;
    private long beforeNextPage;

    public MatchSet(
            long id,
            List<CompiledTemplate> patterns,
            SessionState session,
            @Nullable Transaction transaction,
            long expiresAtMillis,
            long upToEntry,
            long maxEntries) {
        super(id, patterns, session, transaction, expiresAtMillis);
        this.upToEntry = upToEntry;
        this.maxEntries = maxEntries;
    }

    @Override
    public int queue() {
        return NO_QUEUE;
    }

    /** Returns the highest entry ID that the set can contain. */
    public long upToEntry() {
        return upToEntry;
    }

    /** Returns how many more entries the set may return after the given entry. */
    public long remaining(long afterEntry) {
        return maxEntries - before(afterEntry);
    }

    /** Records that a page has been read. */
    public void pageRead(long afterEntry, long lastOfPage, int entries) {
        long before = before(afterEntry);
        lastPage = afterEntry;
        beforeLastPage = before;
        nextPage = lastOfPage;
        beforeNextPage = before + entries;
    }

    /** Returns the maximum number of entries in the set. */
    public long maxEntries() {
        return maxEntries;
    }

    /**
     * Returns the start positions of the last and the next page, each followed by the number of entries before that
     * page.
     */
    public long[] pageMarks() {
        return new long[] {lastPage, beforeLastPage, nextPage, beforeNextPage};
    }

    /** Restores the values that {@link #pageMarks} returned. */
    public void pageMarks(long[] pageMarks) {
        lastPage = pageMarks[0];
        beforeLastPage = pageMarks[1];
        nextPage = pageMarks[2];
        beforeNextPage = pageMarks[3];
    }

    private long before(long afterEntry) {
        if (afterEntry >= nextPage) {
            return beforeNextPage;
        }
        return afterEntry >= lastPage ? beforeLastPage : 0;
    }
}
