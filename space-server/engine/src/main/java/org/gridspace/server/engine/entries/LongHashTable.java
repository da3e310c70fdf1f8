package org.gridspace.server.engine.entries;

/**
 * An open-addressing map from well-mixed 64-bit hashes to long values. Each hash is stored next to its value, so a
 * lookup touches one memory location. A separate array, one sixteenth of the size, holds a one-byte tag of each hash.
 * Most misses are detected in that array, which is more likely to be in the CPU cache.
 */
final class LongHashTable {
    /** The result for a missing key. Never stored as a value. */
    static final long ABSENT = 0;

    private static final int MIN_CAPACITY = 4;

    private long[] pairs = new long[2 * MIN_CAPACITY];
    private byte[] tags = new byte[MIN_CAPACITY]; // 0 marks an empty bucket
    private int mask = MIN_CAPACITY - 1;
    private int size;

    /** Receives the table's mappings. */
    @FunctionalInterface
    interface Visitor {
        void visit(long hash, long value);
    }

    int size() {
        return size;
    }

    /** Returns the memory used by the arrays, in bytes. */
    long bytes() {
        return (2L * Long.BYTES + 1) * tags.length;
    }

    /** Returns the memory that the arrays would gain with this many more hashes, in bytes. */
    long growthBytes(int more) {
        long capacity = tags.length;
        while ((size + (long) more) * 3 > capacity * 2) {
            capacity *= 2;
        }
        return bytes() * (capacity / tags.length - 1);
    }

    long get(long hash) {
        int bucket = find(hash);
        return tags[bucket] == 0 ? ABSENT : pairs[2 * bucket + 1];
    }

    /** Loads the bucket where a new hash would be inserted into the CPU cache. The return value is meaningless. */
    long prefetch(long hash) {
        int bucket = home(hash);
        return tags[bucket] ^ pairs[2 * bucket] ^ pairs[2 * (bucket + 1 & mask)];
    }

    /** Loads the tag that a lookup of the hash checks first into the CPU cache. The return value is meaningless. */
    byte prefetchTag(long hash) {
        return tags[home(hash)];
    }

    void put(long hash, long value) {
        int bucket = find(hash);
        if (tags[bucket] == 0) {
            if (++size * 3L > (mask + 1) * 2L) {
                resize(2 * (mask + 1));
                bucket = find(hash);
            }
            tags[bucket] = tag(hash);
            pairs[2 * bucket] = hash;
        }
        pairs[2 * bucket + 1] = value;
    }

    void remove(long hash) {
        int bucket = find(hash);
        if (tags[bucket] == 0) {
            return;
        }
        clearBucket(bucket);
        size--;
        if (mask >= MIN_CAPACITY && size < (mask + 1) / 8) {
            resize((mask + 1) / 2);
        }
    }

    /** Visits all mappings in an unspecified order, on which callers must not depend. */
    void forEach(Visitor visitor) {
        for (int bucket = 0; bucket < tags.length; bucket++) {
            if (tags[bucket] != 0) {
                visitor.visit(pairs[2 * bucket], pairs[2 * bucket + 1]);
            }
        }
    }

    /** Returns the bucket that holds the hash, or the empty bucket where it would be inserted. */
    private int find(long hash) {
        byte tag = tag(hash);
        int bucket = home(hash);
        byte there;
        while ((there = tags[bucket]) != 0 && (there != tag || pairs[2 * bucket] != hash)) {
            bucket = bucket + 1 & mask;
        }
        return bucket;
    }

    private int home(long hash) {
        return (int) (hash >>> 32) & mask;
    }

    private static byte tag(long hash) {
        return (byte) (hash >>> 56 | 1);
    }

    /** Empties a bucket and shifts later entries of the probe sequence back toward their preferred buckets. */
    private void clearBucket(int bucket) {
        int gap = bucket;
        int next = bucket;
        while (tags[next = next + 1 & mask] != 0) {
            int distance = next - home(pairs[2 * next]) & mask;
            if (distance >= (next - gap & mask)) {
                tags[gap] = tags[next];
                pairs[2 * gap] = pairs[2 * next];
                pairs[2 * gap + 1] = pairs[2 * next + 1];
                gap = next;
            }
        }
        tags[gap] = 0;
    }

    private void resize(int capacity) {
        long[] old = pairs;
        byte[] oldTags = tags;
        pairs = new long[Math.multiplyExact(2, capacity)];
        tags = new byte[capacity];
        mask = capacity - 1;
        for (int i = 0; i < oldTags.length; i++) {
            if (oldTags[i] != 0) {
                int bucket = find(old[2 * i]);
                tags[bucket] = oldTags[i];
                pairs[2 * bucket] = old[2 * i];
                pairs[2 * bucket + 1] = old[2 * i + 1];
            }
        }
    }
}
