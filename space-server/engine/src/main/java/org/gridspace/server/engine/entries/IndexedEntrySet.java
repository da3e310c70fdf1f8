package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongComparator;
import it.unimi.dsi.fastutil.longs.LongHeapPriorityQueue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A set of entries that can be searched by template, oldest first, and that builds indexes on demand. A space has four
 * such sets: the visible entries, the entries held by transactions (taken, or written but not committed), the delayed
 * entries and the dead ones. An entry is in at most one of them.
 */
public final class IndexedEntrySet {
    /** Maximum number of hash indexes per entry type. */
    public static final int MAX_HASH_INDEXES = 16;

    /**
     * Number of hash indexes per type up to which a scoped session's template may create one for its own shape. The
     * index on the scope's field is always allowed.
     */
    public static final int MAX_SCOPED_INDEXES = 4;

    /** Maximum number of ordered indexes per entry type. */
    public static final int MAX_ORDERED_INDEXES = 8;

    private static final int MIN_ENTRIES_FOR_ORDERED_INDEX = 16;
    private static final int MATCHES_PER_ORDERED_SCAN = 1024;
    private static final long RECENT_USE_QUERIES = 1 << 10;
    private static final long MAX_IDLE_QUERIES = 1 << 20;
    private static final long CLEANUP_INTERVAL_QUERIES = 1 << 16;

    private final int part;
    private final byte mark;
    private final EntryTable entries;
    private final TypeTree types;
    private final FieldHash hash;
    private final AddedEntryFeed arrivals;
    private final GroupTable groups;
    private final IndexBudget budget;
    private final LongPredicate present;
    private final List<IdQueue> scanned = new ArrayList<>(); // reused, because a batch scans once for each entry
    private long queryCount;
    private long periodStart;

    IndexedEntrySet(
            int part,
            EntryTable entries,
            TypeTree types,
            FieldHash hash,
            AddedEntryFeed arrivals,
            GroupTable groups,
            IndexBudget budget) {
        this.part = part;
        this.mark = (byte) (part + 1);
        this.entries = entries;
        this.types = types;
        this.hash = hash;
        this.arrivals = arrivals;
        this.groups = groups;
        this.budget = budget;
        this.present = this::contains;
    }

    /** Returns whether the entry is in this set. */
    public boolean contains(long id) {
        return entries.entrySet(id) == mark;
    }

    /** Adds an entry, which must be in the entry table and in no set. Its ID determines its position. */
    public void add(long id) {
        TypeNode type = typeOf(id);
        byte[] fields = entries.fields(id);
        entries.setEntrySet(id, mark);
        arrivals.onAdded(id);
        groups.onAdded(id, this);
        type.partition(part).queue().add(id);
        for (TypeNode node = type; node != null; node = node.parent()) {
            node.partition(part).count(1);
            node.partition(part).index(id, fields, budget);
        }
    }

    /**
     * Prefetches the memory locations that adding a new entry will need, so that the CPU loads them in parallel. In a
     * large space none of them is cached, and loading them one by one would cost more than the rest of the write. The
     * return value is meaningless.
     */
    long prefetch(long id, @Nullable TypeNode type, byte[] fields, List<WatcherIndex<?>> watches) {
        long touched = entries.prefetch(id);
        for (TypeNode node = type; node != null; node = node.parent()) {
            List<FieldHashIndex> indexes = node.partition(part).indexes();
            for (int i = 0; i < indexes.size(); i++) {
                FieldHashIndex index = indexes.get(i);
                if (index.isLarge()) {
                    long key = hash.of(fields, index.mask());
                    touched ^= index.prefetch(key);
                    for (int sort = 0; sort < watches.size(); sort++) {
                        touched ^= watches.get(sort).prefetch(node, index.mask(), key);
                    }
                }
            }
        }
        return touched;
    }

    /** Removes an entry from this set, but not from the entry table. */
    void remove(long id) {
        TypeNode type = typeOf(id);
        byte[] fields = entries.fields(id);
        entries.setEntrySet(id, EntryTable.NO_SET);
        groups.onRemoved(id, this);
        type.partition(part).queue().remove(id, present);
        for (TypeNode node = type; node != null; node = node.parent()) {
            node.partition(part).count(-1);
            node.partition(part).unindex(id, fields, present, budget);
        }
    }

    /** Returns this set's entries of exactly the given type. */
    IdQueue queue(TypeNode type) {
        return type.partition(part).queue();
    }

    /** Returns this set's oldest entry of exactly the given type, or -1 if there is none. */
    public long oldest(TypeNode type) {
        return queue(type).next(0, present);
    }

    /** Returns the number of this set's entries of exactly the given type. */
    public int count(TypeNode type) {
        return type.partition(part).queue().size();
    }

    /** Returns the number of this set's entries of the given type and its subtypes. */
    int countWithin(TypeNode type) {
        return type.partition(part).subtreeSize();
    }

    /**
     * The plan for finding the matches of a template.
     *
     * @param pattern the template
     * @param order the range whose values determine the order of matches, or null to order by age
     * @param ordered the ordered index for that range, or null if there is none
     * @param index the hash index to use otherwise, or null to scan all entries of the type
     * @param key the hash to look up in the index
     * @param found the next matches that a scan for an order has found, the lowest last; null if the plan needs no such scan
     */
    record QueryPlan(
            CompiledTemplate pattern,
            @Nullable FieldRange order,
            @Nullable OrderedIndex ordered,
            @Nullable FieldHashIndex index,
            long key,
            @Nullable LongArrayList found) {
        QueryPlan(
                CompiledTemplate pattern,
                @Nullable FieldRange order,
                @Nullable OrderedIndex ordered,
                @Nullable FieldHashIndex index,
                long key) {
            this(pattern, order, ordered, index, key, order != null && ordered == null ? new LongArrayList() : null);
        }
    }

    /** Returns the first matching entry that is acceptable, or -1 if there is none. */
    public long first(CompiledTemplate pattern, LongPredicate acceptable) {
        return pattern.type().partition(part).subtreeSize() == 0 ? -1 : next(plan(pattern, false), 0, null, acceptable);
    }

    /**
     * Plans the search for a template. The plan stays valid when entries are removed, but not when entries are added.
     */
    QueryPlan plan(CompiledTemplate pattern, boolean byAge) {
        TypePartition root = pattern.type().partition(part);
        FieldRange order = byAge ? null : pattern.range();
        if (root.subtreeSize() == 0) {
            return new QueryPlan(pattern, order, null, null, 0);
        }
        OrderedIndex ordered = order == null ? null : ordered(root, pattern, order);
        if (ordered != null) {
            return new QueryPlan(pattern, order, ordered, null, pattern.hash());
        }
        FieldHashIndex index = pattern.mask() == 0 ? null : index(root, pattern);
        if (index == null) {
            return new QueryPlan(pattern, order, null, null, 0);
        }
        long key = index.mask() == pattern.mask() ? pattern.hash() : hash.of(pattern.fields(), index.mask());
        return new QueryPlan(pattern, order, null, index, key);
    }

    /**
     * Returns the match that follows a previous one, or -1 if there is none.
     *
     * @param plan a plan from {@link #plan}
     * @param after the ID of the previous match, or 0 to get the first
     * @param afterFields the fields of the previous match, or null to get the first
     * @param acceptable an additional test that the entry must pass
     */
    long next(QueryPlan plan, long after, byte @Nullable [] afterFields, LongPredicate acceptable) {
        CompiledTemplate pattern = plan.pattern();
        LongPredicate test =
                pattern.skipsJobEntries() ? id -> !pattern.skips(typeOf(id)) && acceptable.test(id) : acceptable;
        if (plan.order() != null) {
            return lowest(plan, plan.order(), after, afterFields, test);
        }
        FieldHashIndex index = plan.index();
        return index == null ? nextByScan(pattern, after, test) : nextIndexed(pattern, index, plan.key(), after, test);
    }

    private long lowest(
            QueryPlan plan, FieldRange order, long after, byte @Nullable [] afterFields, LongPredicate acceptable) {
        if (order.empty()) {
            return -1;
        }
        OrderedIndex ordered = plan.ordered();
        if (ordered == null) {
            return lowestOfAll(plan, order, after, afterFields, acceptable);
        }
        OrderedIndex.Cursor cursor =
                afterFields == null ? ordered.from(plan.key(), order) : ordered.after(plan.key(), after, afterFields);
        long id;
        while ((id = cursor.next()) >= 0) {
            byte[] fields = entries.fields(id);
            if (order.endsBefore(fields)) {
                return -1;
            }
            if (plan.pattern().matches(fields) && acceptable.test(id)) {
                return id;
            }
        }
        return -1;
    }

    private long lowestOfAll(
            QueryPlan plan, FieldRange order, long after, byte @Nullable [] afterFields, LongPredicate acceptable) {
        LongArrayList found = Objects.requireNonNull(plan.found());
        while (!found.isEmpty()) {
            long id = found.popLong();
            if (contains(id) && acceptable.test(id)) {
                return id;
            }
        }
        int most = afterFields == null ? 1 : MATCHES_PER_ORDERED_SCAN; // most requests want only the first match
        LongComparator highestFirst =
                (one, other) -> order.compare(entries.fields(other), other, entries.fields(one), one);
        var lowest = new LongHeapPriorityQueue(highestFirst);
        var byAge = new QueryPlan(plan.pattern(), null, null, plan.index(), plan.key());
        long id = 0;
        while ((id = next(byAge, id, null, acceptable)) >= 0) {
            boolean beyond = afterFields == null || order.compare(entries.fields(id), id, afterFields, after) > 0;
            if (beyond && (lowest.size() < most || highestFirst.compare(id, lowest.firstLong()) > 0)) {
                lowest.enqueue(id);
                if (lowest.size() > most) {
                    lowest.dequeueLong();
                }
            }
        }
        while (!lowest.isEmpty()) {
            found.add(lowest.dequeueLong());
        }
        return found.isEmpty() ? -1 : found.popLong();
    }

    private long nextIndexed(
            CompiledTemplate pattern, FieldHashIndex index, long key, long after, LongPredicate acceptable) {
        long id = after;
        while ((id = index.next(key, id, present)) >= 0) {
            if (pattern.matches(entries.fields(id)) && acceptable.test(id)) {
                return id;
            }
        }
        return index.isComplete() ? -1 : extend(index, pattern, after, acceptable);
    }

    private long nextByScan(CompiledTemplate pattern, long after, LongPredicate acceptable) {
        scanned.clear();
        collect(pattern.type(), pattern, scanned);
        long id = after;
        while ((id = next(scanned, id)) >= 0) {
            if (pattern.matches(entries.fields(id)) && acceptable.test(id)) {
                return id;
            }
        }
        return -1;
    }

    private long extend(FieldHashIndex index, CompiledTemplate pattern, long after, LongPredicate acceptable) {
        List<IdQueue> queues = queues(pattern.type());
        var batch = new PrefetchBatch();
        long id = index.coveredUpTo();
        int found = -1;
        boolean fits = true;
        while (id >= 0 && found < 0) {
            batch.reset();
            while (!batch.isFull() && (id = next(queues, id)) >= 0) {
                batch.add(id, entries.fields(id));
            }
            batch.prefetch();
            found = firstMatch(batch, pattern, after, acceptable);
            if (found >= 0) {
                batch.truncate(found + 1);
            }
            fits = fits && budget.mayBuild(index.growthBytes(batch.count()));
            if (fits) {
                long before = index.bytes();
                index.extend(batch);
                budget.add(index.bytes() - before);
            } else {
                budget.scanned(batch.count());
                id = id < 0 ? id : Math.max(id, after);
            }
        }
        if (fits && (found < 0 || next(queues, index.coveredUpTo()) < 0)) {
            index.completed();
        }
        return found < 0 ? -1 : batch.id(found);
    }

    private static int firstMatch(PrefetchBatch batch, CompiledTemplate pattern, long after, LongPredicate acceptable) {
        for (int i = 0; i < batch.count(); i++) {
            long id = batch.id(i);
            if (id > after && pattern.matches(batch.fields(i)) && acceptable.test(id)) {
                return i;
            }
        }
        return -1;
    }

    private long next(List<IdQueue> queues, long after) {
        long lowest = -1;
        for (int i = 0; i < queues.size(); i++) {
            long id = queues.get(i).next(after, present);
            if (id >= 0 && (lowest < 0 || id < lowest)) {
                lowest = id;
            }
        }
        return lowest;
    }

    private List<IdQueue> queues(TypeNode type) {
        var queues = new ArrayList<IdQueue>(1);
        collect(type, null, queues);
        return queues;
    }

    private void collect(TypeNode node, @Nullable CompiledTemplate skipping, List<IdQueue> queues) {
        if (skipping != null && skipping.skips(node)) {
            return;
        }
        TypePartition partition = node.partition(part);
        if (!partition.queue().isEmpty()) {
            queues.add(partition.queue());
        }
        if (partition.subtreeSize() > partition.queue().size()) {
            for (TypeNode child : node.children()) {
                collect(child, skipping, queues);
            }
        }
    }

    /**
     * Returns the hash index for a template's shape, creating it if necessary. At the index limit, a new index replaces
     * one that has not been used recently. If all are in use, returns the usable index that covers the most of the
     * template's fields, or null if none is usable.
     */
    private @Nullable FieldHashIndex index(TypePartition root, CompiledTemplate pattern) {
        if (pattern.isScoped()) {
            return scopedIndex(root.indexes(), pattern);
        }
        countQuery();
        long mask = pattern.mask();
        List<FieldHashIndex> indexes = root.indexes();
        FieldHashIndex index = closest(indexes, mask);
        if (index == null || index.mask() != mask) {
            if (indexes.size() < MAX_HASH_INDEXES || dropOldest(indexes)) {
                index = addIndex(indexes, mask);
            }
        }
        if (index != null) {
            index.use(queryCount);
        }
        return index;
    }

    /**
     * Returns the hash index for a scoped session's template: the one that covers the most of its fields, including the
     * scope's fields. An index for the exact shape is created only while the type has few indexes, but an index on the
     * scope's fields alone is always created. Scoped queries neither evict nor age indexes, which other clients may
     * need.
     */
    private FieldHashIndex scopedIndex(List<FieldHashIndex> indexes, CompiledTemplate pattern) {
        FieldHashIndex index = closest(indexes, pattern.mask());
        boolean confines = index != null && (index.mask() & pattern.scopeMask()) == pattern.scopeMask();
        if (index == null || index.mask() != pattern.mask() && (indexes.size() < MAX_SCOPED_INDEXES || !confines)) {
            index = addIndex(indexes, indexes.size() < MAX_SCOPED_INDEXES ? pattern.mask() : pattern.scopeMask());
        }
        index.use(queryCount);
        return index;
    }

    private FieldHashIndex addIndex(List<FieldHashIndex> indexes, long mask) {
        var index = new FieldHashIndex(mask, hash);
        indexes.add(index);
        budget.add(index.bytes());
        return index;
    }

    /**
     * Returns the ordered index for a shape and range, creating it if that is worthwhile. Returns null if it is not, or
     * if too many ordered indexes are in use, or if memory is short.
     */
    private @Nullable OrderedIndex ordered(TypePartition root, CompiledTemplate pattern, FieldRange range) {
        if (!pattern.isScoped()) {
            countQuery();
        }
        List<OrderedIndex> indexes = root.ordered();
        OrderedIndex wanted = null;
        OrderedIndex oldest = null;
        for (OrderedIndex index : indexes) {
            if (index.serves(pattern.mask(), range)) {
                wanted = index;
            }
            if (oldest == null || index.lastUsed() < oldest.lastUsed()) {
                oldest = index;
            }
        }
        if (wanted == null) {
            if (root.subtreeSize() < MIN_ENTRIES_FOR_ORDERED_INDEX || pattern.isScoped()) {
                return null;
            }
            if (oldest != null && indexes.size() >= MAX_ORDERED_INDEXES) {
                if (queryCount - oldest.lastUsed() <= RECENT_USE_QUERIES) {
                    return null;
                }
                indexes.remove(oldest);
                budget.add(-oldest.bytes());
            }
            if (!budget.mayBuild((long) OrderedIndex.ENTRY_BYTES * root.subtreeSize())) {
                budget.scanned(root.subtreeSize());
                return null;
            }
            wanted = ordered(pattern, range);
            indexes.add(wanted);
        }
        wanted.use(queryCount);
        return wanted;
    }

    private OrderedIndex ordered(CompiledTemplate pattern, FieldRange range) {
        var index = new OrderedIndex(pattern.mask(), range, hash, entries);
        List<IdQueue> queues = queues(pattern.type());
        long[] last = {0};
        index.build(() -> {
            last[0] = last[0] < 0 ? -1 : next(queues, last[0]);
            return last[0];
        });
        budget.add(index.bytes());
        return index;
    }

    private static @Nullable FieldHashIndex closest(List<FieldHashIndex> indexes, long mask) {
        FieldHashIndex closest = null;
        for (FieldHashIndex index : indexes) {
            if (index.mask() == mask) {
                return index;
            }
            boolean usable = (index.mask() & ~mask) == 0;
            if (usable && (closest == null || Long.bitCount(index.mask()) > Long.bitCount(closest.mask()))) {
                closest = index;
            }
        }
        return closest;
    }

    private boolean dropOldest(List<FieldHashIndex> indexes) {
        FieldHashIndex oldest = Collections.min(indexes, Comparator.comparingLong(FieldHashIndex::lastUsed));
        boolean isIdle = queryCount - oldest.lastUsed() > RECENT_USE_QUERIES;
        if (isIdle) {
            indexes.remove(oldest);
            budget.add(-oldest.bytes());
        }
        return isIdle;
    }

    private void countQuery() {
        if (++queryCount % CLEANUP_INTERVAL_QUERIES == 0) {
            dropUnusedSince(queryCount - MAX_IDLE_QUERIES);
        }
    }

    /** Drops all indexes, or those that no query has used since the previous call. This invalidates all plans. */
    void dropIndexes(boolean onlyIdle) {
        dropUnusedSince(onlyIdle ? periodStart : Long.MAX_VALUE);
        periodStart = ++queryCount;
    }

    private void dropUnusedSince(long time) {
        for (TypeNode node : types.nodes()) {
            node.partition(part).dropUnusedSince(time, budget);
        }
    }

    private TypeNode typeOf(long id) {
        TypeNode type = types.node(entries.typeId(id));
        if (type == null) {
            throw new IllegalStateException("the entry's type is not defined");
        }
        return type;
    }
}
