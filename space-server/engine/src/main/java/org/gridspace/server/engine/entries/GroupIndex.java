package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.ints.Int2IntOpenHashMap;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Divides the matches of a template into groups by the value of a field, and knows which entry each group offers. A group
 * offers its first ready entry, unless one of its entries is unfinished: taken, dead, or waiting after a claim. Entries are
 * ordered by their {@linkplain GroupTable#placeOf places}. The index is derived from the store's sets.
 *
 * <p>The index contains all unfinished and all edited entries. It covers the other ready entries only up to an ID, and is
 * extended when a claim finds no offer among them. A backlog that no claim has passed over therefore takes no memory.
 *
 * <p>An index that is not {@linkplain #isKept kept} serves one claim. It does not follow the sets, and stores no entry that
 * waits behind another.
 */
final class GroupIndex {
    private static final int MIN_STEP_ENTRIES = 16;
    private static final int MAX_STEP_ENTRIES = 1024;

    /** The low bits of a group's number, which tell apart the groups whose hashes are equal in the other bits. */
    private static final long SERIAL_MASK = (1 << 28) - 1;

    /** What a group offers when it offers nothing. No entry has this place. */
    private static final long NONE = 0;

    private static final long NO_GROUP = -1;

    private final EntryStore store;
    private final IndexBudget budget;
    private final GroupQuery query;

    /**
     * The group's number and the place of each ready entry. An unfinished entry has its negated ID instead of its place, so
     * it comes first in its group. A group's key is not stored, but read from its first entry.
     */
    private final SortedPairs members = new SortedPairs();

    /** The places of the entries that are offered, including those that belong to no group, each paired with 0. */
    private final SortedPairs offered = new SortedPairs();

    private final Int2IntOpenHashMap fieldsByTypeId = new Int2IntOpenHashMap(0);
    private long coveredUpTo;
    private int stepEntries = MIN_STEP_ENTRIES;
    private boolean isKept;
    private long countedBytes;

    /**
     * The entry of the previous change, its group and that group's first member. They spare a search when a take removes an
     * entry from one set and adds it to another.
     */
    private long lastId;

    private long lastGroup;
    private long lastFirst;

    /** Creates an index that covers no ready entries yet, except edited ones. */
    GroupIndex(EntryStore store, IndexBudget budget, GroupQuery query, boolean isKept) {
        this.store = store;
        this.budget = budget;
        this.query = query;
        this.isKept = isKept;
        for (IndexedEntrySet set : store.sets()) {
            if (set != store.visible()) {
                for (MatchCursor each = search(set, 0); each.current() >= 0; each.advance()) {
                    onAdded(each.current(), set);
                }
            }
        }
        store.groups().forEachEdited(id -> {
            if (store.visible().contains(id)) {
                onAdded(id, store.visible());
            }
        });
        count();
    }

    GroupQuery query() {
        return query;
    }

    long bytes() {
        return countedBytes;
    }

    /** Stops counting the index's memory. The index still serves the current claim. */
    void release() {
        isKept = false;
        count();
    }

    /** Returns the first offered place after the given one, or 0 if there is none. */
    long offerAfter(long place) {
        while (true) {
            long offer = offered.seek(place + 1, 0) ? offered.key() : NONE;
            if (offer != NONE && offer <= coveredUpTo || !extend()) {
                return offer;
            }
        }
    }

    /**
     * Returns the ready entries in the group of an unfinished entry, or null if there are none. If memory is short, only the
     * entries that claims have passed over are counted.
     */
    GroupTable.@Nullable Waiting waitingBehind(long id) {
        byte[] key = matches(id) ? keyOf(id) : null;
        if (key == null) {
            return null;
        }
        boolean mayHaveMore = true;
        while (mayHaveMore) {
            mayHaveMore = isKept && coveredUpTo < store.lastId() && budget.mayBuild(stepBytes()) && extend();
        }
        long group = groupOf(key);
        return members.seek(group, NONE) && members.key() == group ? waitingFrom(members.value(), group, id) : null;
    }

    private GroupTable.Waiting waitingFrom(long firstPlace, long group, long blocker) {
        return new GroupTable.Waiting(members.count(group, NONE), firstPlace, fieldOf(blocker));
    }

    /** Covers some more ready entries. Returns false if all are covered already. */
    private boolean extend() {
        if (coveredUpTo >= store.lastId()) {
            return false;
        } else if (isKept && !budget.mayKeep(stepBytes())) {
            store.groups().drop(query);
        }
        MatchCursor ready = search(store.visible(), coveredUpTo);
        int added = 0;
        while (ready.current() >= 0) {
            change(ready.current(), true, true);
            if (++added == stepEntries) {
                break;
            }
            ready.advance();
        }
        coveredUpTo = ready.current() < 0 ? store.lastId() : ready.current();
        stepEntries = Math.min(MAX_STEP_ENTRIES, 2 * stepEntries);
        if (!isKept) {
            budget.scanned(added);
        }
        return true;
    }

    /** Returns what one extension adds if each of its entries is offered. */
    private long stepBytes() {
        return 4L * Long.BYTES * stepEntries;
    }

    private MatchCursor search(IndexedEntrySet set, long after) {
        return store.search(set, query.pattern(), true, after, false, null);
    }

    void onAdded(long id, IndexedEntrySet set) {
        boolean isReady = set == store.visible();
        if ((isReady ? covers(id) : isUnfinished(id, set)) && matches(id)) {
            change(id, isReady, true);
        }
    }

    void onRemoved(long id, IndexedEntrySet set) {
        boolean isReady = set == store.visible();
        if ((!isReady || covers(id)) && matches(id)) {
            change(id, isReady, false);
        }
    }

    private boolean covers(long id) {
        return id <= coveredUpTo || store.groups().placeOf(id) != id;
    }

    /** Adds or removes a matching entry. Does nothing if the index is already in that state. */
    private void change(long id, boolean isReady, boolean adds) {
        long member = isReady ? store.groups().placeOf(id) : -id;
        if (id != lastId) {
            byte[] key = keyOf(id);
            lastId = id;
            lastGroup = key == null ? NO_GROUP : groupOf(key);
            lastFirst = lastGroup == NO_GROUP ? NONE : firstOf(lastGroup);
        }
        if (lastGroup != NO_GROUP) {
            changeGroup(lastGroup, member, adds);
        } else if (isReady) {
            replaceOffer(adds ? NONE : member, adds ? member : NONE);
        }
        count();
    }

    private void changeGroup(long group, long member, boolean adds) {
        long first = lastFirst;
        if (adds) {
            boolean isFirst = first == NONE || member < first;
            if (isFirst || isKept) {
                members.add(group, member);
            }
            if (isFirst) {
                lastFirst = member;
                replaceOffer(first, member);
            }
        } else {
            members.remove(group, member);
            if (member == first) {
                lastFirst = firstOf(group);
                replaceOffer(first, lastFirst);
            }
        }
    }

    /** Takes the first members of a group before and after a change, which are offers only if they are positive. */
    private void replaceOffer(long before, long after) {
        if (before > NONE) {
            offered.remove(before, 0);
        }
        if (after > NONE) {
            offered.add(after, 0);
        }
    }

    private long firstOf(long group) {
        return members.seek(group, Long.MIN_VALUE) && members.key() == group ? members.value() : NONE;
    }

    /** Returns the number of the group with a key, or an unused number for it if there is no such group. */
    private long groupOf(byte[] key) {
        long hash = store.hash().ofValue(key) >>> 1 & ~SERIAL_MASK;
        long unused = hash;
        long next = hash;
        while (members.seek(next, Long.MIN_VALUE) && (members.key() & ~SERIAL_MASK) == hash) {
            long group = members.key();
            long first = members.value();
            if (Arrays.equals(key, keyOf(first < 0 ? -first : store.groups().idAt(first)))) {
                return group;
            }
            unused += group == unused ? 1 : 0;
            next = group + 1;
        }
        return unused;
    }

    private void count() {
        long bytes = isKept
                ? IndexBudget.EMPTY_INDEX_BYTES + query.pattern().bytes() + members.bytes() + offered.bytes()
                : 0;
        budget.add(bytes - countedBytes);
        countedBytes = bytes;
    }

    private boolean matches(long id) {
        return query.pattern().matches(store.typeOf(id), store.table().fields(id));
    }

    /** An uncommitted write has not begun, and neither has an entry that was written with a delay. */
    private boolean isUnfinished(long id, IndexedEntrySet set) {
        if (set == store.held()) {
            EntryLock lock = store.lockIfAny(id);
            return lock != null && lock.writer() == null;
        }
        return set == store.dead() || !store.attempts().get(id).reason().isEmpty();
    }

    private byte @Nullable [] keyOf(long id) {
        return query.keyOf(store.table().fields(id), fieldOf(id));
    }

    private int fieldOf(long id) {
        TypeNode type = store.typeOf(id);
        return type.id() == query.pattern().type().id()
                ? query.field()
                : fieldsByTypeId.computeIfAbsent(type.id(), ignored -> query.fieldIn(type));
    }
}
