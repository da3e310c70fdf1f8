package org.gridspace.server.engine.entries;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the entries that match any of several templates, returning each entry once. Each step returns the
 * oldest of the templates' current matches. It stays valid when entries are removed, but not when entries are added.
 */
public final class MultiTemplateCursor {
    private final EntryStore store;
    private final @Nullable EntryLockOwner transaction;
    private final PriorityQueue<MatchCursor> searches =
            new PriorityQueue<>(Comparator.comparingLong(MatchCursor::current));
    private @Nullable MatchCursor previous;
    private long last;

    /** Creates a cursor. See {@link TemplateCursor} for the parameters. */
    public MultiTemplateCursor(
            EntryStore store,
            List<CompiledTemplate> patterns,
            boolean byAge,
            long after,
            boolean takes,
            @Nullable EntryLockOwner transaction) {
        this.store = store;
        this.transaction = transaction;
        this.last = after;
        for (CompiledTemplate pattern : patterns) {
            push(store.search(pattern, byAge, after, takes, transaction));
        }
    }

    /** Returns the next match that still exists, or -1 if there is none. */
    public long next() {
        MatchCursor first;
        while ((first = nextSearch()) != null) {
            long id = first.current();
            if (id != last && isStillAvailable(id)) {
                last = id;
                return id;
            }
        }
        return -1;
    }

    /** Advances the previous search only now, so that a full batch causes no search for one more entry. */
    private @Nullable MatchCursor nextSearch() {
        if (previous != null) {
            previous.advance();
            push(previous);
        }
        previous = searches.poll();
        return previous;
    }

    private boolean isStillAvailable(long id) {
        return store.visible().contains(id)
                || transaction != null && transaction.written().contains(id);
    }

    private void push(MatchCursor search) {
        if (search.current() >= 0) {
            searches.add(search);
        }
    }
}
