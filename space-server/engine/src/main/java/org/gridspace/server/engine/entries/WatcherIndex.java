package org.gridspace.server.engine.entries;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Indexes all watchers of one kind (blocked requests or registrations) by the types of their templates. A new entry is
 * looked up under its own type and all its supertypes.
 */
public final class WatcherIndex<W extends EntryWatcher> {
    private final FieldHash hash;
    private final List<@Nullable TypeWatcherIndex<W>> byType = new ArrayList<>();

    WatcherIndex(FieldHash hash) {
        this.hash = hash;
    }

    /** Adds a watcher to the index, so that new entries find it. */
    public void list(W watch) {
        for (int i = 0; i < watch.patternCount(); i++) {
            obtain(watch.pattern(i).type()).add(watch, i);
        }
        watch.listed(true);
    }

    /** Removes a watcher from the index. */
    public void unlist(W watch) {
        for (int i = 0; i < watch.patternCount(); i++) {
            obtain(watch.pattern(i).type()).remove(watch, i);
        }
        watch.listed(false);
    }

    /** Returns the buckets that may contain watchers for an entry. */
    public List<WatcherBucket<W>> bucketsFor(TypeNode type, byte[] fields) {
        List<WatcherBucket<W>> buckets = List.of();
        for (TypeNode node = type; node != null; node = node.parent()) {
            TypeWatcherIndex<W> shapes = of(node);
            if (shapes != null) {
                buckets = shapes.collect(fields, hash, buckets);
            }
            if (!node.otherVersions().isEmpty()) {
                buckets = collectInVersions(node, fields, buckets);
            }
        }
        return buckets;
    }

    private List<WatcherBucket<W>> collectInVersions(TypeNode type, byte[] fields, List<WatcherBucket<W>> before) {
        List<WatcherBucket<W>> buckets = before;
        for (ClassVersions.OtherVersion version : type.otherVersions()) {
            TypeWatcherIndex<W> shapes = of(version.type());
            if (shapes != null && shapes.shapeCount() > 0) {
                buckets = shapes.collect(version.to().byValue().translate(fields), hash, buckets);
            }
        }
        return buckets;
    }

    /** Prefetches the lookup of a shape and hash into the CPU cache. The return value is meaningless. */
    long prefetch(TypeNode type, long mask, long key) {
        TypeWatcherIndex<W> shapes = of(type);
        return shapes == null ? 0 : shapes.prefetch(mask, key);
    }

    /** Returns the watchers that have a template of exactly the given type, or null if there have never been any. */
    public @Nullable TypeWatcherIndex<W> of(TypeNode type) {
        return type.id() < byType.size() ? byType.get(type.id()) : null;
    }

    private TypeWatcherIndex<W> obtain(TypeNode type) {
        TypeWatcherIndex<W> known = of(type);
        if (known != null) {
            return known;
        }
        while (byType.size() <= type.id()) {
            byType.add(null);
        }
        var made = new TypeWatcherIndex<W>();
        byType.set(type.id(), made);
        return made;
    }
}
