package org.gridspace.code;

import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.gridspace.graph.GraphSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the large objects that the tasks of one job have captured, and the blobs in which they are stored. It never
 * prevents an object from being garbage collected when memory is short. docs/internals/large-values.md describes the
 * design. Thread-safe.
 */
public final class LargeValueRegistry implements AutoCloseable {
    private static final int MAX_VALUES = 256;
    private static final int MAX_SIGHTINGS = 4096;

    /** A value is forgotten when this many later tasks have brought new values, unless it has been used meanwhile. */
    private static final int MAX_IDLE_GENERATIONS = 3;

    private final Storage storage;

    /** The values by the identity hash code of their roots, as are the sightings. */
    private final Map<Integer, Entry> entries = new ConcurrentHashMap<>();

    private final Map<Integer, Sighting> sightings = new LinkedHashMap<>(); // guarded by this
    private volatile boolean isClosed;

    /** Counts the tasks that have brought new values. */
    private final AtomicLong generation = new AtomicLong();

    /** Outlives the entries, so that values which a program uses in turn are forgotten only once. Guarded by this. */
    private final WeakIdentityMap<Usage> usages = new WeakIdentityMap<>();

    /** Records the pauses between the uses of an object, in generations. */
    private final class Usage {
        private long last = generation.get();
        private long longestPause;

        synchronized void record() {
            longestPause = Math.max(longestPause, generation.get() - last);
            last = generation.get();
        }

        synchronized boolean hasEnded() {
            return generation.get() - last >= Math.max(MAX_IDLE_GENERATIONS, 2 * longestPause + 1);
        }
    }

    /** Stores the blobs of a job. */
    @FunctionalInterface
    public interface Storage {
        CountedBlob store(BlobStore.Content content);
    }

    /** Counts the bytes of an object that were sent inside tasks. Guarded by its {@link LargeValueRegistry}. */
    private static final class Sighting extends WeakReference<Object> {
        private final Object firstSubmission;
        private @Nullable Object lastSubmission;
        private long bytes;

        Sighting(Object object, Object submission) {
            super(object);
            this.firstSubmission = submission;
        }
    }

    /** The blobs of one value, which are kept for later tasks until the value is forgotten. */
    final class Blobs {
        private final List<CountedBlob> all = new ArrayList<>(); // guarded by this, as is the next field
        private boolean isForgotten;

        /** Stores a blob, which the caller must release. */
        CountedBlob store(BlobStore.Content content) {
            CountedBlob blob = storage.store(content);
            synchronized (this) {
                if (!isForgotten && !isClosed && blob.tryRetain()) {
                    all.add(blob);
                }
            }
            return blob;
        }

        synchronized void release(CountedBlob blob) {
            if (all.remove(blob)) {
                blob.release();
            }
        }

        private synchronized void forget() {
            isForgotten = true;
            all.forEach(CountedBlob::release);
            all.clear();
        }
    }

    private static final class Entry extends SoftReference<LargeValue> {
        private final int key;
        private final Blobs blobs;
        private final Usage usage;
        private final long bytes;
        private volatile long usedAtNanos = System.nanoTime();

        Entry(LargeValue value, Blobs blobs, Usage usage, long bytes) {
            super(value);
            this.usage = usage;
            this.key = System.identityHashCode(value.root());
            this.blobs = blobs;
            this.bytes = bytes;
        }
    }

    /** Creates an empty set of values. */
    public LargeValueRegistry(Storage storage) {
        this.storage = storage;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Returns the value with the given root, or null if there is none or if the object has changed since. */
    @SuppressWarnings("ReferenceEquality")
    @Nullable
    LargeValue findUnchanged(Object root) {
        Entry entry = entries.get(System.identityHashCode(root));
        LargeValue value = entry == null ? null : entry.get();
        if (entry == null || value == null || value.root() != root) {
            return null;
        }
        if (!value.isUnchanged()) {
            forget(entry);
            synchronized (this) {
                sightings.remove(entry.key);
            }
            return null;
        }
        entry.usedAtNanos = System.nanoTime();
        entry.usage.record();
        return value;
    }

    /**
     * Records that a task carries a large object itself.
     *
     * @param submission identifies the call of {@code submit}, which may serialize its task several times
     * @return the bytes of the object that all tasks have carried, or 0 if this is the first task with the object
     */
    @SuppressWarnings("ReferenceEquality")
    synchronized long recordCarried(Object object, long bytes, Object submission) {
        Integer key = System.identityHashCode(object);
        Sighting known = sightings.remove(key);
        Sighting sighting = known == null || !known.refersTo(object) ? new Sighting(object, submission) : known;
        sightings.put(key, sighting);
        if (sightings.size() > MAX_SIGHTINGS) {
            sightings.remove(sightings.keySet().iterator().next());
        }
        if (sighting.lastSubmission != submission) {
            sighting.lastSubmission = submission;
            sighting.bytes += bytes;
        }
        return sighting.firstSubmission == submission ? 0 : sighting.bytes;
    }

    /**
     * Records the current state of an object.
     *
     * @param isRepeated whether an earlier task has held the object
     * @param others the task's other values
     * @return null if changes to the object cannot be detected, if it refers to shared objects, or if it is a new
     *     object that would drag one of the other values along
     */
    @Nullable
    LargeValue add(Object root, GraphSnapshot.Scope scope, long bytes, boolean isRepeated, List<LargeValue> others) {
        GraphSnapshot snapshot = GraphSnapshot.of(root, scope);
        if (!snapshot.isComplete()
                || snapshot.reachesSharedObjects()
                || !isRepeated && others.stream().anyMatch(other -> snapshot.contains(other.root()))) {
            return null;
        }
        var blobs = new Blobs();
        var value = new LargeValue(root, snapshot, blobs);
        var entry = new Entry(value, blobs, usageOf(root), bytes);
        entry.usage.record();
        for (Entry other = entries.putIfAbsent(entry.key, entry);
                other != null;
                other = entries.putIfAbsent(entry.key, entry)) {
            LargeValue ofAnotherThread = findUnchanged(root);
            if (ofAnotherThread != null) {
                return ofAnotherThread;
            }
            forget(other);
        }
        return value;
    }

    private synchronized Usage usageOf(Object root) {
        return usages.computeIfAbsent(root, Usage::new);
    }

    /**
     * Forgets the values that newer ones have replaced, and the least recently used ones beyond a quarter of the heap.
     *
     * @param spared the values of the task that has just brought new ones
     */
    void trim(Collection<LargeValue> spared) {
        record Use(Entry entry, long ageNanos) {}
        generation.incrementAndGet();
        long now = System.nanoTime();
        List<Use> newestFirst = entries.values().stream()
                .map(entry -> new Use(entry, now - entry.usedAtNanos))
                .sorted(Comparator.comparingLong(Use::ageNanos))
                .toList();
        long bytes = 0;
        int count = 0;
        for (Use use : newestFirst) {
            Entry entry = use.entry();
            LargeValue value = entry.get();
            bytes += entry.bytes;
            boolean isExcess =
                    ++count > MAX_VALUES || bytes > Runtime.getRuntime().maxMemory() / 4 || entry.usage.hasEnded();
            if (value == null || isExcess && !spared.contains(value)) {
                forget(entry);
            }
        }
    }

    private void forget(Entry entry) {
        entries.remove(entry.key, entry);
        entry.blobs.forget();
    }

    /** Forgets all values. Each blob is deleted as soon as no unfinished task needs it. */
    @Override
    public void close() {
        isClosed = true;
        entries.values().forEach(this::forget);
    }
}
