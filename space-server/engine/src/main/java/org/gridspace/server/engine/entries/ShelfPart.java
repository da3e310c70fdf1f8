package org.gridspace.server.engine.entries;

import java.util.ArrayList;
import java.util.List;

/** What one type has on one shelf: the line of its own entries, the indexes for templates of it, a count of its subtree. */
public final class ShelfPart {
    private final IdQueue line = new IdQueue();
    private final List<ShapeIndex> indexes = new ArrayList<>(0);
    private final List<OrderedIndex> ordered = new ArrayList<>(0);
    private int subtreeSize;

    /** Entries of exactly this type. */
    public IdQueue line() {
        return line;
    }

    /** Indexes over entries of this type and its subtypes. */
    public List<ShapeIndex> indexes() {
        return indexes;
    }

    /** Indexes by the values of a field over entries of this type and its subtypes. */
    public List<OrderedIndex> ordered() {
        return ordered;
    }

    /** How much memory the indexes take, in bytes. */
    long indexBytes() {
        long bytes = 0;
        for (ShapeIndex index : indexes) {
            bytes += index.bytes();
        }
        for (OrderedIndex index : ordered) {
            bytes += index.bytes();
        }
        return bytes;
    }

    /** How many entries of this type and its subtypes there are. */
    public int subtreeSize() {
        return subtreeSize;
    }

    void count(int change) {
        subtreeSize += change;
    }
}
