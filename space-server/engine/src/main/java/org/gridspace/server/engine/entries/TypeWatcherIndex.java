package org.gridspace.server.engine.entries;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Indexes the watchers (blocked requests or event registrations) of one entry type, so that a new entry is compared
 * only with watchers that may match. Like {@link FieldHashIndex}, it uses the shape of a template (the set of non-null
 * fields) and the hash of those fields.
 *
 * <p>At most {@value #MAX_SHAPES} shapes are indexed. Watchers with further shapes, and watchers whose templates set no
 * fields, are compared with a new entry one by one. A scoped session may access only entries with a certain value in
 * one field. Its watchers are always indexed by that field alone, even if their templates set other fields too. They
 * therefore cannot use up the shapes of other clients, and are compared only with entries of their scope.
 */
public final class TypeWatcherIndex<W extends EntryWatcher> {
    public static final int MAX_SHAPES = 16;

    private final List<Shape<W>> shapes = new ArrayList<>(0);

    /** The buckets of one shape, by hash. */
    private static final class Shape<W extends EntryWatcher> {
        private final long mask;
        private final LongHashTable table = new LongHashTable(); // maps a hash to its bucket's slot + 1
        private final IntKeyedObjectTable<WatcherBucket<W>> buckets = new IntKeyedObjectTable<>();

        Shape(long mask) {
            this.mask = mask;
        }

        long key(CompiledTemplate pattern) {
            return mask == 0 ? 0 : pattern.watchHash();
        }

        @Nullable
        WatcherBucket<W> bucket(long key) {
            long head = table.get(key);
            return head == LongHashTable.ABSENT ? null : buckets.get((int) head - 1);
        }

        WatcherBucket<W> getOrCreateBucket(long key) {
            WatcherBucket<W> known = bucket(key);
            if (known != null) {
                return known;
            }
            var bucket = new WatcherBucket<W>();
            table.put(key, 1 + buckets.add(bucket));
            return bucket;
        }

        void drop(long key) {
            buckets.release((int) table.get(key) - 1);
            table.remove(key);
        }
    }

    /** Indexes a watcher under one of its templates, which must be of this type. */
    void add(W watch, int index) {
        CompiledTemplate pattern = watch.pattern(index);
        Shape<W> shape = shape(pattern.watchMask());
        boolean full = shapes.size() >= MAX_SHAPES && !pattern.isScoped();
        if (shape == null && full) {
            shape = shape(0);
        }
        if (shape == null) {
            long mask = full ? 0 : pattern.watchMask();
            shape = new Shape<>(mask);
            shapes.add(shape);
        }
        shape.getOrCreateBucket(shape.key(pattern)).add(watch);
        watch.listUnder(index, shape.mask);
    }

    /**
     * Removes the watcher from the bucket in which {@link #add} put it for the given template. It may already be gone,
     * because several templates can share a bucket.
     */
    void remove(W watch, int index) {
        Shape<W> shape = shape(watch.listedMask(index));
        if (shape == null) {
            return;
        }
        long key = shape.key(watch.pattern(index));
        WatcherBucket<W> bucket = shape.bucket(key);
        if (bucket == null) {
            return;
        }
        bucket.remove(watch);
        if (bucket.isEmpty()) {
            shape.drop(key);
        }
        if (shape.table.size() == 0) {
            shapes.remove(shape);
        }
    }

    /** Prefetches the lookup of a shape and hash into the CPU cache. The return value is meaningless. */
    long prefetch(long mask, long key) {
        long touched = 0;
        for (int i = 0; i < shapes.size(); i++) {
            Shape<W> shape = shapes.get(i);
            if (shape.mask == mask) {
                touched ^= shape.table.prefetchTag(key);
            }
        }
        return touched;
    }

    /**
     * Appends the buckets that may contain watchers for an entry, and returns the list. If the given list is empty, a
     * new list is used.
     */
    List<WatcherBucket<W>> collect(byte[] fields, FieldHash hash, List<WatcherBucket<W>> before) {
        List<WatcherBucket<W>> buckets = before;
        for (Shape<W> shape : shapes) {
            long key = shape.mask == 0 ? 0 : hash.of(fields, shape.mask);
            if (shape.mask != 0 && key == FieldHash.NONE) {
                continue;
            }
            WatcherBucket<W> bucket = shape.bucket(key);
            if (bucket != null) {
                buckets = buckets.isEmpty() ? new ArrayList<>(2) : buckets;
                buckets.add(bucket);
            }
        }
        return buckets;
    }

    /** Receives a watcher together with the mask and hash under which it is indexed. */
    @FunctionalInterface
    public interface Visitor<W> {
        void visit(long mask, long key, W watch);
    }

    /** Visits every indexed watcher, once per bucket that contains it. */
    public void forEach(Visitor<W> visitor) {
        for (Shape<W> shape : shapes) {
            shape.table.forEach((key, head) -> {
                for (int queue = 0; queue < WatcherBucket.QUEUES; queue++) {
                    shape.buckets.get((int) head - 1).of(queue).forEach(watch -> visitor.visit(shape.mask, key, watch));
                }
            });
        }
    }

    public int shapeCount() {
        return shapes.size();
    }

    private @Nullable Shape<W> shape(long mask) {
        for (Shape<W> shape : shapes) {
            if (shape.mask == mask) {
                return shape;
            }
        }
        return null;
    }
}
