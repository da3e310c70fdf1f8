package org.gridspace.server.engine.session;

import java.util.List;
import org.gridspace.server.engine.entries.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What somebody reads page by page: entries up to a number, in the order of their numbers. Where he is, he says himself; how
 * many he may still have is counted from two marks, the place of the last page and the one after it, so that a page can be
 * asked for again.
 */
public final class MatchSet extends Grant {
    private static final int NO_QUEUE = 0; // no entry ever looks for it

    private final long upToEntry;
    private final long mostEntries;
    private long lastPage;
    private long beforeLastPage;
    private long nextPage;
    private long beforeNextPage;

    public MatchSet(
            long id,
            List<Pattern> patterns,
            Session session,
            @Nullable Transaction transaction,
            long expiresAtMillis,
            long upToEntry,
            long mostEntries) {
        super(id, patterns, session, transaction, expiresAtMillis);
        this.upToEntry = upToEntry;
        this.mostEntries = mostEntries;
    }

    @Override
    public int queue() {
        return NO_QUEUE;
    }

    /** The highest entry that can be in it. */
    public long upToEntry() {
        return upToEntry;
    }

    /** How many entries it may have after that one. */
    public long rest(long afterEntry) {
        return mostEntries - before(afterEntry);
    }

    /** A page has been read. */
    public void turned(long afterEntry, long lastOfPage, int entries) {
        long before = before(afterEntry);
        lastPage = afterEntry;
        beforeLastPage = before;
        nextPage = lastOfPage;
        beforeNextPage = before + entries;
    }

    /** How many entries it has at most. */
    public long mostEntries() {
        return mostEntries;
    }

    /** Where the last page and the one after it are, and how many entries came before each. */
    public long[] marks() {
        return new long[] {lastPage, beforeLastPage, nextPage, beforeNextPage};
    }

    /** Sets what {@link #marks} has answered. */
    public void marks(long[] marks) {
        lastPage = marks[0];
        beforeLastPage = marks[1];
        nextPage = marks[2];
        beforeNextPage = marks[3];
    }

    private long before(long afterEntry) {
        if (afterEntry >= nextPage) {
            return beforeNextPage;
        }
        return afterEntry >= lastPage ? beforeLastPage : 0;
    }
}
