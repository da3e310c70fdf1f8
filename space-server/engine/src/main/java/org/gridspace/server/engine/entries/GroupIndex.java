package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongBidirectionalIterator;
import it.unimi.dsi.fastutil.longs.LongRBTreeSet;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.entry.EnumValues;
import org.gridspace.entry.PackedFields;
import org.gridspace.vocabulary.Condition;
import org.jspecify.annotations.Nullable;

/**
 * Divides the matches of a template into groups by the value of a field, and knows which entry each group offers. A group
 * offers its first ready entry, unless one of its entries is unfinished: taken, dead, or waiting after a claim. Entries are
 * ordered by their {@linkplain GroupTable#placeOf places}. The index is derived from the store's sets.
 */
final class GroupIndex {
    private static final int GROUP_BYTES = 240;
    private static final int ENTRY_BYTES = 48;

    private final EntryStore store;
    private final CompiledTemplate pattern;
    private final int field;

    /** The keys are comparable, so that values with equal hash codes cannot make a lookup slow. */
    private final Map<ByteBuffer, Group> groups = new HashMap<>();

    private final Long2ObjectOpenHashMap<Group> unfinished = new Long2ObjectOpenHashMap<>();

    /** The places of the entries that are offered, including those that belong to no group. */
    private final LongRBTreeSet offered = new LongRBTreeSet();

    private long bytes;

    private static final class Group {
        final ByteBuffer key;
        final LongRBTreeSet ready = new LongRBTreeSet();
        int unfinished;

        Group(ByteBuffer key) {
            this.key = key;
        }

        /** Returns the place of the entry that the group offers, or 0. */
        long offer() {
            return unfinished > 0 || ready.isEmpty() ? 0 : ready.firstLong();
        }
    }

    /** Builds the index from the current entries. */
    GroupIndex(EntryStore store, CompiledTemplate pattern, int field) {
        this.store = store;
        this.pattern = pattern;
        this.field = field;
        for (IndexedEntrySet set : store.sets()) {
            for (MatchCursor each = store.search(set, pattern, true, 0, false, null);
                    each.current() >= 0;
                    each.advance()) {
                onAdded(each.current(), set);
            }
        }
    }

    CompiledTemplate pattern() {
        return pattern;
    }

    long bytes() {
        return bytes;
    }

    boolean isFor(CompiledTemplate other, int otherField) {
        List<Condition> mine = pattern.conditions().inTemplateOrder();
        List<Condition> theirs = other.conditions().inTemplateOrder();
        boolean isSame = other.type().id() == pattern.type().id()
                && otherField == field
                && other.anyVersion() == pattern.anyVersion()
                && mine.size() == theirs.size()
                && Arrays.equals(other.fields(), pattern.fields());
        for (int i = 0; isSame && i < mine.size(); i++) {
            isSame = mine.get(i).field() == theirs.get(i).field()
                    && mine.get(i).comparison() == theirs.get(i).comparison()
                    && Arrays.equals(mine.get(i).value(), theirs.get(i).value());
        }
        return isSame;
    }

    /** Returns the first offered place after the given one, or 0 if there is none. */
    long offerAfter(long place) {
        LongBidirectionalIterator later = offered.iterator(place);
        return later.hasNext() ? later.nextLong() : 0;
    }

    /** Returns the ready entries in the group of an unfinished entry, or null if there are none. */
    GroupTable.@Nullable Waiting waitingBehind(long id) {
        Group group = unfinished.get(id);
        return group == null || group.ready.isEmpty()
                ? null
                : new GroupTable.Waiting(
                        group.ready.size(), group.ready.firstLong(), pattern.fieldIndexIn(field, store.typeOf(id)));
    }

    void onAdded(long id, IndexedEntrySet set) {
        boolean isReady = set == store.visible();
        if (!matches(id) || !isReady && !isUnfinished(id, set)) {
            return;
        }
        ByteBuffer key = keyOf(id);
        if (key == null) {
            bytes += isReady && offered.add(store.groups().placeOf(id)) ? ENTRY_BYTES : 0;
            return;
        }
        Group group = groups.get(key);
        if (group == null) {
            group = new Group(key);
            groups.put(key, group);
            bytes += GROUP_BYTES + key.capacity();
        }
        long before = group.offer();
        if (isReady) {
            group.ready.add(store.groups().placeOf(id));
        } else {
            group.unfinished++;
            unfinished.put(id, group);
        }
        bytes += ENTRY_BYTES;
        update(group, before);
    }

    void onRemoved(long id, IndexedEntrySet set) {
        Group group = set == store.visible() ? null : unfinished.remove(id);
        if (group != null) {
            group.unfinished--;
            bytes -= ENTRY_BYTES;
            update(group, 0);
        } else if (set == store.visible() && matches(id)) {
            ByteBuffer key = keyOf(id);
            group = key == null ? null : groups.get(key);
            bytes -= ENTRY_BYTES;
            if (group == null) {
                offered.remove(store.groups().placeOf(id));
            } else {
                long before = group.offer();
                group.ready.remove(store.groups().placeOf(id));
                update(group, before);
            }
        }
    }

    private void update(Group group, long offerBefore) {
        long offer = group.offer();
        if (offer != offerBefore) {
            offered.remove(offerBefore);
            if (offer != 0) {
                offered.add(offer);
            }
        }
        if (group.unfinished == 0 && group.ready.isEmpty()) {
            groups.remove(group.key);
            bytes -= GROUP_BYTES + group.key.capacity();
        }
    }

    private boolean matches(long id) {
        return pattern.matches(store.typeOf(id), store.table().fields(id));
    }

    /** An uncommitted write has not begun, and neither has an entry that was written with a delay. */
    private boolean isUnfinished(long id, IndexedEntrySet set) {
        if (set == store.held()) {
            EntryLock lock = store.lockIfAny(id);
            return lock != null && lock.writer() == null;
        }
        return set == store.dead() || !store.attempts().get(id).reason().isEmpty();
    }

    /** Returns the entry's value in the field, or null if it has none. An enum constant counts by its name. */
    private @Nullable ByteBuffer keyOf(long id) {
        byte[] fields = store.table().fields(id);
        int index = pattern.fieldIndexIn(field, store.typeOf(id));
        int at = 0;
        for (int i = 0; i < index; i++) {
            at = PackedFields.next(fields, at);
        }
        int start = index < 0 ? -1 : PackedFields.valueStart(fields, at);
        if (start < 0) {
            return null;
        }
        byte[] value = Arrays.copyOfRange(fields, start, PackedFields.next(fields, at));
        int ordinal = EnumValues.ordinalOffset(value, 0, value.length);
        if (ordinal >= 0) {
            Arrays.fill(value, ordinal, ordinal + EnumValues.ORDINAL_BYTES, (byte) 0);
        }
        return ByteBuffer.wrap(value);
    }
}
