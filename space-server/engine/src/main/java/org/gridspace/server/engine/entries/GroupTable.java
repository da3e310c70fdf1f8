package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.Long2LongMap;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2LongRBTreeMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entries for claims that limit the entries per value of a field. Each such query gets a {@link GroupIndex}
 * that follows the store's sets. Beyond {@value #MAX_INDEXES} queries of a class, or when memory is short, a claim builds one
 * for itself, with the same outcome. Only the places of edited entries and the {@linkplain TurnTable turns} are state of the space.
 */
public final class GroupTable {
    /** The largest number of indexes per entry type. */
    public static final int MAX_INDEXES = 256;

    private static final long RECENT_USE_QUERIES = 1 << 10;

    /** An idle index is dropped after this many changes of its matches, or after one for each entry, which cost as much as a new index. */
    private static final long MIN_IDLE_CHANGES = 1 << 16;

    /** An index that a consumer uses is asked after far fewer changes. */
    private static final long RECENT_USE_CHANGES = 1 << 14;

    private final EntryStore store;
    private final IndexBudget budget;
    private final Map<GroupQuery, Kept> indexes = new TreeMap<>();

    /** Caches the indexes that an entry of a type can be in. */
    private final IdentityHashMap<TypeNode, List<Kept>> indexesByEntryType = new IdentityHashMap<>();

    private final Long2LongOpenHashMap places = new Long2LongOpenHashMap();
    private final Long2LongOpenHashMap idsByPlace = new Long2LongOpenHashMap();

    /** The indexes whose queries have got entries that they do not cover during this command. */
    private final List<GroupIndex> outgrown = new ArrayList<>();

    private LongConsumer changeListener = id -> {};
    private long queries;
    private long periodStart;

    private static final class Kept {
        final GroupIndex index;
        long lastQuery;
        long changesSinceUse;

        Kept(GroupIndex index) {
            this.index = index;
        }
    }

    /** The ready entries of a blocked group. */
    public record Waiting(int count, long firstPlace) {}

    GroupTable(EntryStore store, IndexBudget budget) {
        this.store = store;
        this.budget = budget;
    }

    /** Returns an entry's position in its group: its ID, or that of the entry that it has replaced. */
    public long placeOf(long id) {
        return places.isEmpty() ? id : places.getOrDefault(id, id);
    }

    /** Returns the ID of the entry that has a place. */
    long idAt(long place) {
        return idsByPlace.isEmpty() ? place : idsByPlace.getOrDefault(place, place);
    }

    /** Visits the IDs that differ from their entries' places, in no particular order. */
    void forEachEdited(LongConsumer visitor) {
        places.keySet().forEach(visitor);
    }

    /** Gives an entry that is in no set, or not yet stored, the place of an earlier one that is in no set either. */
    public void place(long id, long place) {
        places.put(id, place);
        idsByPlace.put(place, id);
    }

    /** Returns a copy of the places that differ from their entries' IDs, by ascending ID. */
    public Long2LongMap freezePlaces() {
        return new Long2LongRBTreeMap(places);
    }

    void forget(long id) {
        if (!places.isEmpty() && places.containsKey(id)) {
            idsByPlace.remove(places.remove(id), id);
        }
    }

    void onAdded(long id, IndexedEntrySet set) {
        touch(id);
        List<Kept> affected = indexesOf(id);
        for (int i = 0; i < affected.size(); i++) {
            GroupIndex index = affected.get(i).index;
            if (index.onAdded(id, set)) {
                outgrown.add(index);
            }
            if (!budget.mayKeep(0)) {
                drop(index.query());
            }
        }
    }

    void onRemoved(long id, IndexedEntrySet set) {
        touch(id);
        List<Kept> affected = indexesOf(id);
        for (int i = 0; i < affected.size(); i++) {
            Kept kept = affected.get(i);
            if (kept.index.onRemoved(id, set)
                    && ++kept.changesSinceUse
                            > Math.max(MIN_IDLE_CHANGES, store.table().size())) {
                drop(kept.index.query());
            }
        }
    }

    /** Tells the indexes of all versions of a class that a turn has changed. */
    void onTurnChanged(List<TypeNode> versions, long before, long after) {
        for (TypeNode version : versions) {
            indexesFor(version).forEach(kept -> kept.index.onTurnChanged(before, after));
        }
    }

    private List<Kept> indexesOf(long id) {
        return indexes.isEmpty() ? List.of() : indexesFor(store.typeOf(id));
    }

    private List<Kept> indexesFor(TypeNode type) {
        List<Kept> found = indexesByEntryType.get(type);
        if (found == null) {
            found = select(kept -> kept.index.query().pattern().isFor(type));
            indexesByEntryType.put(type, found);
        }
        return found;
    }

    private List<Kept> select(Predicate<Kept> test) {
        return indexes.values().stream().filter(test).toList();
    }

    /** Stops keeping the index of a query. */
    void drop(GroupQuery query) {
        Kept kept = indexes.remove(query);
        if (kept != null) {
            kept.index.release();
            indexesByEntryType.clear();
        }
    }

    /** Drops all indexes, or those that no claim has used since the previous call. */
    public void dropIndexes(boolean onlyIdle) {
        select(kept -> !onlyIdle || kept.lastQuery <= periodStart).forEach(kept -> drop(kept.index.query()));
        periodStart = queries;
    }

    /** Sets who is told the ID of each entry whose change may let a group offer an entry. The entry is still in the table. */
    public void onChange(LongConsumer listener) {
        changeListener = listener;
    }

    /** Reports that a change of the entry may let a group offer an entry. */
    public void touch(long id) {
        changeListener.accept(id);
    }

    /** Returns the entries that the groups of a query offer to one claim. */
    public Offers offers(CompiledTemplate pattern, int field, int limit) {
        var query = new GroupQuery(pattern, field, limit);
        GroupIndex kept = keptIndexFor(query);
        return new Offers(kept == null ? new GroupIndex(store, budget, query, false) : kept);
    }

    /** Returns whether the index of a query needs {@link #extend}, because its claims might have to cover a long backlog. */
    public boolean isBehind(CompiledTemplate pattern, int field, int limit) {
        GroupIndex index = store.table().size() > GroupIndex.OFFERS_AHEAD
                ? keptIndexFor(new GroupQuery(pattern, field, limit))
                : null;
        return index != null && index.isBehind();
    }

    /** Extends the index of a query by one step, if it is behind. */
    public void extend(CompiledTemplate pattern, int field, int limit) {
        GroupIndex index = keptIndexFor(new GroupQuery(pattern, field, limit));
        if (index != null && index.isBehind()) {
            index.cover(GroupIndex.OFFERS_AHEAD);
        }
    }

    /** Keeps the indexes from falling further behind by the entries that have arrived. Call it between commands. */
    public void keepUp() {
        outgrown.forEach(GroupIndex::keepUp);
        outgrown.clear();
    }

    /** Returns how often the index of a query has been looked up. This measure of work is not part of the replicated state. */
    public long lookups() {
        return queries;
    }

    /** A cursor over the offered entries that no transaction has read. It stays valid while these entries are claimed. */
    public final class Offers {
        private final GroupIndex index;
        private GroupIndex.Offer last = new GroupIndex.Offer(0, 0);

        private Offers(GroupIndex index) {
            this.index = index;
        }

        /** Returns the ID of the next entry, or -1 if there is none. */
        public long next() {
            for (GroupIndex.Offer offer; (offer = index.offerAfter(last)) != null; ) {
                last = offer;
                long id = idAt(offer.place());
                if (store.mayTake(id, null)) {
                    return id;
                }
            }
            return -1;
        }

        /** Records that the entry which {@link #next} has just returned is now claimed. */
        public void onClaimed(long id) {
            index.onClaimed(id);
        }
    }

    /** Returns the memory that the indexes use, in bytes. */
    public long bytes() {
        return indexes.values().stream().mapToLong(kept -> kept.index.bytes()).sum();
    }

    /** Returns whether a claim has asked for groups. */
    public boolean isInUse() {
        return !indexes.isEmpty();
    }

    /** Returns the entries that a dead entry blocks for a recent query, or null if there are none. For inspection only. */
    public @Nullable Waiting waitingBehind(long id) {
        for (Kept kept : indexesOf(id)) {
            Waiting waiting = kept.changesSinceUse < RECENT_USE_CHANGES ? kept.index.waitingBehind(id) : null;
            if (waiting != null) {
                return waiting;
            }
        }
        return null;
    }

    /**
     * Returns the entry of its group that a ready match of a query must wait for, or 0 if there is none or the query has no index.
     * For inspection only.
     */
    public long aheadOf(long id, TakerTable.Query query) {
        Kept kept = indexes.get(query.asked());
        if (!query.isKnown()) { // it stands for many queries, of which the most recent match has the groups
            kept = indexesOf(id).stream()
                    .filter(each -> each.index.matches(id))
                    .max(Comparator.comparingLong(each -> each.lastQuery))
                    .orElse(null);
        }
        return kept == null ? 0 : kept.index.aheadOf(id);
    }

    /** Returns whether the index of a query has seen claims in more than one group. For inspection only. */
    public boolean hasServedSeveral(TakerTable.Query query) {
        Kept kept = indexes.get(query.asked());
        return kept != null && kept.index.hasServedSeveral();
    }

    /** Returns the key that an entry has if it is grouped by a field, or null if it has none. A value on disk is empty. */
    public byte @Nullable [] keyOf(long id, String field) {
        TypeNode type = store.typeOf(id);
        int index = type.fieldCount() - 1;
        while (index >= 0 && !type.fieldName(index).equals(field)) {
            index--;
        }
        return GroupQuery.keyOf(type, store.table().fields(id), index);
    }

    /** Returns the index of a query, which may be new, or null if none can be kept. */
    private @Nullable GroupIndex keptIndexFor(GroupQuery query) {
        store.largeValues().use(query.pattern().type(), query.field());
        queries++;
        Kept kept = indexes.get(query);
        if (kept == null) {
            if (!budget.mayKeep(query.pattern().bytes())
                    || !makeRoom(query.pattern().type())) {
                return null;
            }
            kept = new Kept(new GroupIndex(store, budget, query, true));
            indexes.put(query, kept);
            indexesByEntryType.clear();
        }
        kept.lastQuery = queries;
        kept.changesSinceUse = 0;
        return kept.index;
    }

    /** Returns whether a type may have one more index. At the limit, drops those that have not been used recently. */
    private boolean makeRoom(TypeNode type) {
        List<Kept> ofType = select(kept -> kept.index.query().pattern().type().id() == type.id());
        if (ofType.size() < MAX_INDEXES) {
            return true;
        }
        int before = indexes.size();
        for (Kept kept : ofType) {
            if (queries - kept.lastQuery > RECENT_USE_QUERIES) {
                drop(kept.index.query());
            }
        }
        return indexes.size() < before;
    }
}
