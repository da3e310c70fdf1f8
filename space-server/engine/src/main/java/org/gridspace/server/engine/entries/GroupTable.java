package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.Long2LongMap;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2LongRBTreeMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entries for claims that take one entry at a time per value of a field. Each such query gets a {@link GroupIndex}
 * that follows the store's sets. Beyond {@value #MAX_INDEXES} queries of a class, a claim builds one for itself, with the same
 * outcome. Only the places of edited entries are state of the space.
 */
public final class GroupTable {
    /** The largest number of indexes per entry type. */
    public static final int MAX_INDEXES = 8;

    private static final long RECENT_USE_QUERIES = 1 << 10;
    private static final long MAX_IDLE_CHANGES = 1 << 22;

    /** An index that a consumer uses is asked after far fewer changes. */
    private static final long RECENT_USE_CHANGES = 1 << 14;

    private final EntryStore store;
    private final List<Kept> indexes = new ArrayList<>(0);
    private final Long2LongOpenHashMap places = new Long2LongOpenHashMap();
    private final Long2LongOpenHashMap idsByPlace = new Long2LongOpenHashMap();

    /** The types whose entries have changed while a grouped claim may have been waiting. */
    private final List<TypeNode> changed = new ArrayList<>();

    private boolean isWatching;
    private long queries;

    private static final class Kept {
        final GroupIndex index;
        long lastQuery;
        long changesSinceUse;

        Kept(GroupIndex index) {
            this.index = index;
        }
    }

    /**
     * The ready entries of a blocked group.
     *
     * @param field the index of the group's field in the entry that blocks them
     */
    public record Waiting(int count, long firstPlace, int field) {}

    GroupTable(EntryStore store) {
        this.store = store;
    }

    /** Returns an entry's position in its group: its ID, or that of the entry that it has replaced. */
    public long placeOf(long id) {
        return places.isEmpty() ? id : places.getOrDefault(id, id);
    }

    /** Gives an entry that is in no set, or not yet stored, the place of an earlier one. */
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
        for (int i = 0; i < indexes.size(); i++) {
            indexes.get(i).index.onAdded(id, set);
        }
    }

    void onRemoved(long id, IndexedEntrySet set) {
        touch(id);
        for (int i = indexes.size() - 1; i >= 0; i--) {
            Kept kept = indexes.get(i);
            kept.index.onRemoved(id, set);
            if (++kept.changesSinceUse > MAX_IDLE_CHANGES) {
                indexes.remove(i);
            }
        }
    }

    /** Records that a change of the entry may let a group offer an entry. */
    public void touch(long id) {
        if (isWatching && !changed.contains(store.typeOf(id))) {
            changed.add(store.typeOf(id));
        }
    }

    /** Returns whether an entry of a type that the template is for has changed since {@link #watch}. */
    public boolean hasChanged(CompiledTemplate pattern) {
        for (int i = 0; i < changed.size(); i++) {
            if (pattern.isFor(changed.get(i))) {
                return true;
            }
        }
        return false;
    }

    public boolean hasAnyChanged() {
        return !changed.isEmpty();
    }

    /** Forgets the changes so far, and sets whether to record further ones. */
    public void watch(boolean isWanted) {
        changed.clear();
        isWatching = isWanted;
    }

    /**
     * Returns the IDs of the offered entries that no transaction has read, the earliest first, and then -1. The source stays
     * valid while these entries are taken.
     */
    public LongSupplier offers(CompiledTemplate pattern, int field) {
        GroupIndex index = indexFor(pattern, field);
        isWatching = true; // the claim may block
        long[] last = {0};
        return () -> {
            for (long place = index.offerAfter(last[0]); place != 0; place = index.offerAfter(place)) {
                long id = idsByPlace.isEmpty() ? place : idsByPlace.getOrDefault(place, place);
                last[0] = place;
                if (store.mayTake(id, null)) {
                    return id;
                }
            }
            return -1;
        };
    }

    /** Returns whether a claim has asked for groups. */
    public boolean isInUse() {
        return !indexes.isEmpty();
    }

    /** Returns the entries that an entry blocks for a recent query, or null if there are none. For inspection only. */
    public @Nullable Waiting waitingBehind(long id) {
        for (Kept kept : indexes) {
            Waiting waiting = kept.changesSinceUse < RECENT_USE_CHANGES ? kept.index.waitingBehind(id) : null;
            if (waiting != null) {
                return waiting;
            }
        }
        return null;
    }

    private GroupIndex indexFor(CompiledTemplate pattern, int field) {
        queries++;
        for (int i = 0; i < indexes.size(); i++) {
            if (indexes.get(i).index.isFor(pattern, field)) {
                return use(indexes.get(i));
            }
        }
        var made = new Kept(new GroupIndex(store, pattern, field));
        List<Kept> ofType = indexes.stream()
                .filter(each ->
                        each.index.pattern().type().id() == pattern.type().id())
                .sorted(Comparator.comparingLong(each -> each.lastQuery))
                .toList();
        if (ofType.size() < MAX_INDEXES
                || queries - ofType.get(0).lastQuery > RECENT_USE_QUERIES && indexes.remove(ofType.get(0))) {
            indexes.add(made);
        }
        return use(made);
    }

    private GroupIndex use(Kept kept) {
        kept.lastQuery = queries;
        kept.changesSinceUse = 0;
        return kept.index;
    }

    /** Returns an estimate of the memory that the indexes use, in bytes. */
    long bytes() {
        long bytes = 0;
        for (int i = 0; i < indexes.size(); i++) {
            bytes += indexes.get(i).index.bytes();
        }
        return bytes;
    }
}
