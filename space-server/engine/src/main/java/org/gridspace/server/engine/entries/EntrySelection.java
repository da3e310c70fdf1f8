package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.function.LongPredicate;
import org.gridspace.vocabulary.EntryCounts;

/** Finds the matches of a template in all states: ready, held, delayed and dead. Uncommitted writes are none of these. */
public final class EntrySelection {
    private static final LongPredicate ANY = id -> true;

    private final EntryStore store;
    private final CompiledTemplate pattern;

    public EntrySelection(EntryStore store, CompiledTemplate pattern) {
        this.store = store;
        this.pattern = pattern;
    }

    /** Returns whether a match is ready or delayed. */
    public boolean isAnyWaiting() {
        return exists(store.visible(), ANY) || exists(store.delayed(), ANY);
    }

    /** Returns whether there is a match in any state. */
    public boolean exists() {
        return isAnyAlive() || firstDead() >= 0;
    }

    /** Returns whether a match is ready, delayed or held. */
    public boolean isAnyAlive() {
        return isAnyWaiting() || exists(store.held(), this::isCommitted);
    }

    /** Returns a dead match, or -1 if there is none. */
    public long firstDead() {
        return first(store.dead(), ANY);
    }

    private boolean exists(IndexedEntrySet set, LongPredicate counts) {
        return first(set, counts) >= 0;
    }

    private long first(IndexedEntrySet set, LongPredicate counts) {
        return pattern.hasVersions()
                ? store.inVersions(pattern).stream()
                        .mapToLong(each -> set.first(each, counts))
                        .filter(id -> id >= 0)
                        .findFirst()
                        .orElse(-1)
                : set.first(pattern, counts);
    }

    private boolean isCommitted(long id) {
        EntryLock lock = store.lockIfAny(id);
        return lock == null || lock.writer() == null;
    }

    public EntryCounts count() {
        return new EntryCounts(
                count(store.visible()),
                scan(store.held(), this::isCommitted),
                count(store.delayed()),
                count(store.dead()));
    }

    private long count(IndexedEntrySet set) {
        TypeNode type = pattern.type();
        boolean matchesWholeClass = pattern.mask() == 0
                && type.fieldCount() <= Long.SIZE
                && pattern.conditions() == FieldConditions.NONE
                && type.children().isEmpty()
                && !pattern.hasVersions();
        return matchesWholeClass ? set.count(type) : scan(set, ANY);
    }

    private long scan(IndexedEntrySet set, LongPredicate counts) {
        long count = 0;
        for (MatchCursor cursor = matches(set, 0); cursor.current() >= 0; cursor.advance()) {
            count += counts.test(cursor.current()) ? 1 : 0;
        }
        return count;
    }

    /** Returns at most {@code most} of the oldest ready or delayed matches above {@code after} that nobody has locked. */
    public LongList removable(long after, int most) {
        var ids = new LongArrayList();
        MatchCursor ready = matches(store.visible(), after);
        MatchCursor delayed = matches(store.delayed(), after);
        while (ids.size() < most && (ready.current() >= 0 || delayed.current() >= 0)) {
            MatchCursor older = delayed.current() < 0 || ready.current() >= 0 && ready.current() < delayed.current()
                    ? ready
                    : delayed;
            if (store.mayTake(older.current(), null)) {
                ids.add(older.current());
            }
            older.advance();
        }
        return ids;
    }

    private MatchCursor matches(IndexedEntrySet set, long after) {
        return store.search(set, pattern, true, after, false, null);
    }
}
