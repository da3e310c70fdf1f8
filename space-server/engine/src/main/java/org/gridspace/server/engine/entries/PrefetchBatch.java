package org.gridspace.server.engine.entries;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A batch of consecutive entries that are processed together while an index is built. Each processing step reads memory
 * for all entries of the batch, so that the cache misses overlap. This is several times faster than processing one
 * entry at a time. Confined to one command.
 */
final class PrefetchBatch {
    private static final int INITIAL_CAPACITY = 1; // a match is usually found early
    private static final int MAX_CAPACITY = 256;

    private long[] ids = new long[INITIAL_CAPACITY];
    private byte[] @Nullable [] fields = new byte[INITIAL_CAPACITY][];
    private long[] keys = new long[INITIAL_CAPACITY];
    private int count;
    private long unusedPrefetchSink; // keeps the JIT from removing the prefetch reads

    /** Empties the batch, and increases its capacity if it was full. */
    void reset() {
        if (count == ids.length && count < MAX_CAPACITY) {
            ids = new long[count * 4];
            keys = new long[count * 4];
            fields = new byte[count * 4][];
        }
        count = 0;
    }

    boolean isFull() {
        return count == ids.length;
    }

    void add(long id, byte[] entryFields) {
        ids[count] = id;
        fields[count++] = entryFields;
    }

    int count() {
        return count;
    }

    long id(int index) {
        return ids[index];
    }

    byte[] fields(int index) {
        byte[] found = fields[index];
        if (found == null) {
            throw new IllegalStateException("internal error: an entry is missing from a batch that is being indexed");
        }
        return found;
    }

    /** Returns the hash that {@link #hash} computed for an entry. */
    long key(int index) {
        return keys[index];
    }

    /** Discards all but the first {@code newCount} entries. */
    void truncate(int newCount) {
        Arrays.fill(fields, newCount, count, null);
        count = newCount;
    }

    /** Loads the fields of all entries into the CPU cache. */
    void prefetch() {
        for (int i = 0; i < count; i++) {
            unusedPrefetchSink ^= fields(i).length;
        }
    }

    /** Hashes the fields of all entries and loads their hash buckets into the CPU cache. */
    void hash(FieldHash hash, long mask, LongHashTable heads) {
        for (int i = 0; i < count; i++) {
            keys[i] = hash.of(fields(i), mask);
        }
        for (int i = 0; i < count; i++) {
            unusedPrefetchSink ^= heads.prefetch(keys[i]);
        }
    }
}
