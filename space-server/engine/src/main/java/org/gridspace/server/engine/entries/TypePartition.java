package org.gridspace.server.engine.entries;

import java.util.ArrayList;
import java.util.List;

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
    long indexBytes() {
        long bytes = 0;
        for (FieldHashIndex index : indexes) {
            bytes += index.bytes();
        }
        for (OrderedIndex index : ordered) {
            bytes += index.bytes();
        }
        return bytes;
    }

    /** Returns the number of entries of this type and its subtypes. */
    public int subtreeSize() {
        return subtreeSize;
    }

    void count(int change) {
        subtreeSize += change;
    }
}
