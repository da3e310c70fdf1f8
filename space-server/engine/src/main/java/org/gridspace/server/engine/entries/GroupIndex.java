package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.ints.Int2IntOpenHashMap;
import java.util.Arrays;
import org.gridspace.vocabulary.RequestLimits;
import org.jspecify.annotations.Nullable;

/**
 * Divides the matches of a template into groups by the value of a field, and knows which entry each group offers. A group
 * offers its first ready entry while fewer of its entries are unfinished than the query's limit. A taken entry is unfinished.
 * With a limit of 1, so is one that is dead or waits after a claim. A group's entries are ordered by their
 * {@linkplain GroupTable#placeOf places}, and the offers by their <em>ranks</em>: the entry's place or its group's
 * {@linkplain TurnTable turn}, whichever is later. The index is derived from the store's sets and turns.
 *
 * <p>The index contains all unfinished and all edited entries. It covers the other ready entries only up to an ID, and is
 * extended when a claim finds no offer among them. So that no claim has to cover a whole backlog, an index that
 * {@linkplain #isBehind is behind} is also extended in steps between claims, and by as many entries as arrive.
 *
 * <p>An index that is not {@linkplain #isKept kept} serves one claim. It follows only that claim's changes, and stores no
 * more entries of a group than the limit.
 */
final class GroupIndex {
    /** The number of offers that an index keeps ready, which is more than the claims in flight normally take. */
    static final int OFFERS_AHEAD = 2 * RequestLimits.CLAIMED_ENTRIES;

    private static final int MIN_STEP_ENTRIES = 16;
    private static final int MAX_STEP_ENTRIES = 1024;

    /** The size up to which an inspection extends the index. Covering a million entries would stop the space for a second. */
    private static final int MAX_INSPECTED_BYTES = 256 << 10;

    /** The low bits of a group's number, which tell apart the groups whose hashes are equal in the other bits. */
    private static final long SERIAL_MASK = (1 << 28) - 1;

    /** The offer of a group that offers nothing. No entry has this place. */
    private static final long NONE = 0;

    private static final long NO_GROUP = -1;

    private final EntryStore store;
    private final IndexBudget budget;
    private final GroupQuery query;
    private final String fieldName;

    /**
     * The group's number and the place of each ready entry. An unfinished entry has its negated ID instead of its place, so
     * it comes first in its group. A group's key is not stored, but read from its first entry.
     */
    private final SortedPairs members = new SortedPairs();

    /**
     * The rank and the place of each entry that is offered, including those that belong to no group. If a group has taken a
     * turn since it made its offer, the rank may still be the place, until a search comes to it.
     */
    private final SortedPairs offered = new SortedPairs();

    private final Int2IntOpenHashMap fieldsByTypeId = new Int2IntOpenHashMap(0);
    private long coveredUpTo;
    private boolean coversAll;
    private int arrivals;
    private int stepEntries = MIN_STEP_ENTRIES;
    private boolean isKept;
    private long countedBytes;

    /**
     * The entry of the previous change, its group and that group's offer. They spare a search when a take removes an
     * entry from one set and adds it to another.
     */
    private long lastId;

    private long lastGroup;
    private long lastOffer;

    /** The group of the previous claim, and whether any claim has had another. Both are for inspection only. */
    private long claimedGroup = NO_GROUP;

    private boolean hasServedSeveral;

    /** Creates an index that covers no ready entries yet, except edited ones. */
    GroupIndex(EntryStore store, IndexBudget budget, GroupQuery query, boolean isKept) {
        this.store = store;
        this.budget = budget;
        this.query = query;
        this.fieldName = query.fieldName();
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

    /** An entry that a claim may take, by its place. */
    record Offer(long rank, long place) {}

    /** Returns the first offer after the given one, or null if there is none. */
    @Nullable
    Offer offerAfter(Offer last) {
        while (true) {
            Offer offer =
                    offered.seek(last.rank(), last.place() + 1) ? new Offer(offered.key(), offered.value()) : null;
            if (offer == null || offer.rank() > coveredUpTo) {
                if (!extend()) {
                    return null; // no rank is above the last ID
                }
                continue;
            }
            long turn = turnOf(store.groups().idAt(offer.place()));
            if (turn <= offer.rank()) {
                return offer;
            }
            offered.remove(offer.rank(), offer.place());
            offered.add(turn, offer.place());
            count();
        }
    }

    /** Records that an entry which this index has offered is now claimed, and lets its group take a turn. */
    void onClaimed(long id) {
        if (!isKept) {
            onRemoved(id, store.visible());
            onAdded(id, store.held());
        }
        hasServedSeveral |= claimedGroup != NO_GROUP && claimedGroup != lastGroup;
        claimedGroup = lastGroup;
        byte[] key = query.pattern().type().hasTurns() ? keyOf(id) : null;
        if (key != null) {
            long before = store.turns().take(query.pattern().type(), fieldName, key);
            if (!isKept) {
                onTurnChanged(before, store.lastId());
            }
        }
    }

    /** Moves the offers that have a turn as their rank. A turn of 0 stands for none. */
    void onTurnChanged(long before, long after) {
        for (long place; (place = offered.firstValue(before, NONE)) != NONE; ) {
            offered.remove(before, place);
            offered.add(Math.max(place, after), place);
        }
        count();
    }

    private long turnOf(long id) {
        byte[] key = store.turns().isEmpty() ? null : keyOf(id);
        return key == null ? 0 : store.turns().get(query.pattern().type(), fieldName, key);
    }

    /**
     * Returns the ready entries in the group of an unfinished entry, or null if there are none. If memory is short or the
     * backlog is large, only its start and the entries that claims have passed over are counted.
     */
    GroupTable.@Nullable Waiting waitingBehind(long id) {
        byte[] key = query.limit() == 1 && matches(id) ? keyOf(id) : null;
        if (key == null) {
            return null;
        }
        boolean mayHaveMore = true;
        while (mayHaveMore) {
            mayHaveMore = isKept
                    && countedBytes < MAX_INSPECTED_BYTES
                    && coveredUpTo < store.lastId()
                    && budget.mayBuild(bytesOf(stepEntries))
                    && extend();
        }
        long group = groupOf(key);
        return members.seek(group, NONE) && members.key() == group ? waitingFrom(members.value(), group) : null;
    }

    private GroupTable.Waiting waitingFrom(long firstPlace, long group) {
        return new GroupTable.Waiting(members.count(group, NONE, Long.MAX_VALUE), firstPlace);
    }

    /** Returns the entry that a ready match must wait for, or 0 if there is none. This does not extend the index. */
    long aheadOf(long id) {
        byte[] key = keyOf(id);
        if (key == null) {
            return NONE;
        }
        long group = groupOf(key);
        long first = members.firstValue(group, Long.MIN_VALUE);
        if (first < NONE) {
            return members.count(group, Long.MIN_VALUE, NONE) >= query.limit() ? -first : NONE;
        }
        return query.limit() == 1 && first != store.groups().placeOf(id)
                ? store.groups().idAt(first)
                : NONE;
    }

    boolean hasServedSeveral() {
        return hasServedSeveral;
    }

    /** Returns whether claims could run out of offers, and then have to cover any number of entries. False if memory is short. */
    boolean isBehind() {
        return isKept
                && !coversAll
                && !offered.hasAtLeast(OFFERS_AHEAD, coveredUpTo)
                && budget.mayBuild(bytesOf(OFFERS_AHEAD));
    }

    /** Covers as many entries as have arrived since the previous call, if the index is behind. */
    void keepUp() {
        if (isBehind()) {
            cover(arrivals);
        }
        arrivals = 0;
    }

    /** Covers some more ready entries. Returns false if all are covered already. */
    private boolean extend() {
        if (coveredUpTo >= store.lastId()) {
            return false;
        } else if (coversAll) {
            coveredUpTo = store.lastId();
        } else {
            cover(stepEntries);
            stepEntries = Math.min(MAX_STEP_ENTRIES, 2 * stepEntries);
        }
        return true;
    }

    /** Covers up to the given number of further ready entries. */
    void cover(int most) {
        if (isKept && !budget.mayKeep(bytesOf(most))) {
            store.groups().drop(query);
        }
        MatchCursor ready = search(store.visible(), coveredUpTo);
        int added = 0;
        for (; added < most && ready.current() >= 0; added++, ready.advance()) {
            change(ready.current(), true, true);
        }
        coversAll = ready.current() < 0;
        coveredUpTo = coversAll ? store.lastId() : ready.current() - 1;
        if (!isKept) {
            budget.scanned(added);
        }
    }

    /** Returns what covering some entries adds if each of them is offered. */
    private static long bytesOf(int entries) {
        return 4L * Long.BYTES * entries;
    }

    private MatchCursor search(IndexedEntrySet set, long after) {
        return store.search(set, query.pattern(), true, after, false, null);
    }

    /** Returns whether the entry is the first that has arrived beyond the covered ones since {@link #keepUp}. */
    boolean onAdded(long id, IndexedEntrySet set) {
        boolean isReady = set == store.visible();
        if (!isReady && !isUnfinished(id, set) || !matches(id)) {
            return false;
        } else if (!isReady || covers(id)) {
            change(id, isReady, true);
            return false;
        }
        coveredUpTo = coversAll ? id - 1 : coveredUpTo;
        coversAll = false;
        return ++arrivals == 1;
    }

    /** Returns whether the entry matches the query. */
    boolean onRemoved(long id, IndexedEntrySet set) {
        boolean isReady = set == store.visible();
        boolean matches = matches(id);
        if (matches && (!isReady || covers(id))) {
            change(id, isReady, false);
        }
        return matches;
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
            lastOffer = lastGroup == NO_GROUP ? NONE : offerOf(lastGroup);
        }
        if (lastGroup != NO_GROUP) {
            changeGroup(id, member, adds);
        } else if (isReady) {
            replaceOffer(id, adds ? NONE : member, adds ? member : NONE);
        }
        count();
    }

    private void changeGroup(long id, long member, boolean adds) {
        if (!adds) {
            members.remove(lastGroup, member);
        } else if (isKept || members.count(lastGroup, Long.MIN_VALUE, member) < query.limit()) {
            members.add(lastGroup, member);
        }
        long before = lastOffer;
        lastOffer = offerOf(lastGroup);
        if (lastOffer != before) {
            replaceOffer(id, before, lastOffer);
        }
    }

    /** Takes an entry, and the places that its group offers before and after a change. */
    private void replaceOffer(long id, long before, long after) {
        if (before != NONE) {
            offered.remove(offered.contains(before, before) ? before : turnOf(id), before);
        }
        if (after != NONE) {
            offered.add(Math.max(after, turnOf(id)), after);
        }
    }

    private long offerOf(long group) {
        long first = members.firstValue(group, Long.MIN_VALUE);
        if (first >= NONE) {
            return first;
        }
        boolean isFull = query.limit() == 1 || members.count(group, Long.MIN_VALUE, NONE) >= query.limit();
        return isFull ? NONE : members.firstValue(group, NONE);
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

    boolean matches(long id) {
        return query.pattern().matches(store.typeOf(id), store.table().fields(id));
    }

    /** An uncommitted write has not begun, and neither has an entry that was written with a delay. */
    private boolean isUnfinished(long id, IndexedEntrySet set) {
        if (set == store.held()) {
            EntryLock lock = store.lockIfAny(id);
            return lock != null && lock.writer() == null;
        }
        return query.limit() == 1
                && (set == store.dead() || !store.attempts().get(id).reason().isEmpty());
    }

    private byte @Nullable [] keyOf(long id) {
        return GroupQuery.keyOf(query.pattern().type(), store.table().fields(id), fieldOf(id));
    }

    private int fieldOf(long id) {
        TypeNode type = store.typeOf(id);
        return type.id() == query.pattern().type().id()
                ? query.field()
                : fieldsByTypeId.computeIfAbsent(type.id(), ignored -> query.fieldIn(type));
    }
}
