package org.gridspace.server.engine.entries;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * The part of an {@link IndexedEntrySet} that belongs to one entry type: the queue of that type's entries, their
 * indexes, and the number of entries of the type and its subtypes.
 */
public final class TypePartition {
    private final IdQueue queue = new IdQueue();
    private final List<FieldHashIndex> indexes = new ArrayList<>(0);
    private final List<OrderedIndex> ordered = new ArrayList<>(0);
    private int subtreeSize;

    /** Returns the entries of exactly this type. */
    public IdQueue queue() {
        return queue;
    }

    /** Returns the hash indexes over the entries of this type and its subtypes. */
    public List<FieldHashIndex> indexes() {
        return indexes;
    }

    /** Returns the ordered indexes over the entries of this type and its subtypes. */
    public List<OrderedIndex> ordered() {
        return ordered;
    }

    /** Returns the memory used by the indexes, in bytes. */
    private long indexBytes() {
        long bytes = 0;
        for (int i = 0; i < indexes.size(); i++) {
            bytes += indexes.get(i).bytes();
        }
        for (int i = 0; i < ordered.size(); i++) {
            bytes += ordered.get(i).bytes();
        }
        return bytes;
    }

    /** Adds an entry to the indexes that cover it, and drops each index for which memory is short. */
    void index(long id, byte[] fields, IndexBudget budget) {
        for (int i = indexes.size() - 1; i >= 0; i--) {
            FieldHashIndex index = indexes.get(i);
            if (!index.covers(id)) {
                continue;
            }
            long before = index.bytes();
            if (budget.mayKeep(index.growthBytes(1))) {
                index.add(id, fields);
                budget.add(index.bytes() - before);
            } else {
                indexes.remove(i);
                budget.add(-before);
            }
        }
        for (int i = ordered.size() - 1; i >= 0; i--) {
            OrderedIndex index = ordered.get(i);
            long before = index.bytes();
            if (budget.mayKeep(0)) {
                index.add(id, fields);
                budget.add(index.bytes() - before);
            } else {
                ordered.remove(i);
                budget.add(-before);
            }
        }
    }

    /** Removes an entry that is no longer {@code present} from the indexes. */
    void unindex(long id, byte[] fields, LongPredicate present, IndexBudget budget) {
        long before = indexBytes();
        for (FieldHashIndex index : indexes) {
            if (index.covers(id)) {
                index.remove(id, fields, present);
            }
        }
        for (OrderedIndex index : ordered) {
            index.remove(id, fields);
        }
        budget.add(indexBytes() - before);
    }

    /** Drops the indexes whose last use was before the given time. */
    void dropUnusedSince(long time, IndexBudget budget) {
        long before = indexBytes();
        indexes.removeIf(index -> index.lastUsed() < time);
        ordered.removeIf(index -> index.lastUsed() < time);
        budget.add(indexBytes() - before);
    }

    /** Returns the number of entries of this type and its subtypes. */
    public int subtreeSize() {
        return subtreeSize;
    }

    void count(int change) {
        subtreeSize += change;
    }
}
