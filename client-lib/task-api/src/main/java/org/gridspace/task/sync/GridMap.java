package org.gridspace.task.sync;

import java.io.Serializable;
import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.Spliterator;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.task.heap.Cell;
import org.gridspace.task.heap.SeparateValues;
import org.jspecify.annotations.Nullable;

/**
 * A distributed map that threads in all processes can use like a {@link java.util.concurrent.ConcurrentHashMap}.
 *
 * <p>Each process has its own copies of the keys and values. A value that is modified in place must therefore be put
 * again, and keys need a {@code hashCode} that is the same in all processes. Mapping functions are called at most once,
 * while other threads that access the same hash bucket wait. Thread-safe.
 *
 * <p>A key's {@code hashCode} may also be one that {@code Objects.hash} computes from up to six fields. A key that
 * contains an array, or another object without its own {@code hashCode}, is refused. A lookup throws {@code
 * IllegalArgumentException} if it meets a key that another process has hashed differently.
 *
 * <p>A method that needs a key or value that this program cannot read, for example because its class has changed, throws
 * {@code IllegalArgumentException} and leaves the mapping in the map. That includes {@link #put} and {@link #remove(Object)},
 * which return the previous value. {@code keySet().remove(key)} discards such a value.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
@PublicApi
public final class GridMap<K, V> extends AbstractMap<K, V> implements ConcurrentMap<K, V>, Serializable {
    private static final long serialVersionUID = 1L;

    private final Cell root;

    /** Creates an empty map without a name. */
    public GridMap() {
        this(new Cell());
    }

    /** Creates a map without a name, which contains the given mappings. */
    public GridMap(Map<? extends K, ? extends V> mappings) {
        this();
        putAll(mappings);
    }

    /** Like {@link #GridMap(int, float, int)}. */
    public GridMap(int initialCapacity) {
        this(initialCapacity, 1, 1);
    }

    /** Like {@link #GridMap(int, float, int)}. */
    public GridMap(int initialCapacity, float loadFactor) {
        this(initialCapacity, loadFactor, 1);
    }

    /**
     * Creates an empty map without a name. The map grows as needed, so the arguments are only checked.
     *
     * @throws IllegalArgumentException if the capacity is negative, or another argument is not positive
     */
    public GridMap(int initialCapacity, float loadFactor, int concurrencyLevel) {
        this();
        if (initialCapacity < 0 || !(loadFactor > 0) || concurrencyLevel <= 0) {
            throw new IllegalArgumentException(
                    "the capacity must not be negative, and the load factor and concurrency level must be positive");
        }
    }

    /** Creates a map whose contents are stored under the given root cell. */
    @Internal
    public GridMap(Cell root) {
        this.root = root;
    }

    /**
     * Updates a mapping atomically.
     *
     * @param function computes the new value from the current one; null stands for no mapping in both cases
     * @param returnsNew whether to return the new value instead of the previous one
     */
    private @Nullable V change(Object key, Function<@Nullable V, @Nullable V> function, boolean returnsNew) {
        return inBucket(key, bucket -> change(bucket, key, readable(bucket.get(key)), function, returnsNew));
    }

    /** Removes a mapping whose value need not be readable, and returns whether there was one. */
    @SuppressWarnings("unchecked") // the value is not used
    private boolean discard(Object key) {
        return inBucket(key, bucket -> change(bucket, key, (V) bucket.get(key), before -> null, false)) != null;
    }

    @SuppressWarnings("unchecked") // a value of the wrong type fails when the caller uses it
    private @Nullable V readable(@Nullable Object value) {
        return (V) Bucket.readable(value);
    }

    /** Applies an operation to the bucket of a key, while holding the bucket's monitor. */
    private <R> @Nullable R inBucket(Object key, Function<Bucket, @Nullable R> operation) {
        int hash = Bucket.hash(key);
        Cell cell = root;
        int depth = 0;
        while (true) {
            List<Cell> parts = Bucket.parts(cell);
            if (parts == null) {
                cell.enter();
                try {
                    parts = Bucket.parts(cell);
                    if (parts == null) {
                        return operation.apply(new Bucket(cell, depth));
                    }
                } finally {
                    cell.exit();
                }
            }
            cell = parts.get(Bucket.part(hash, depth));
            depth++;
        }
    }

    private @Nullable V change(
            Bucket bucket,
            Object key,
            @Nullable V before,
            Function<@Nullable V, @Nullable V> function,
            boolean returnsNew) {
        V after = before;
        try {
            after = function.apply(before);
        } finally { // a function that throws may have modified the value, which the other threads then see
            if (before != null || after != null) {
                bucket.put(key, after);
                onStored(bucket, key, after);
            }
        }
        return returnsNew ? after : before;
    }

    private void onStored(Bucket bucket, Object key, @Nullable Object value) {
        root.unwatch(key);
        watch(bucket.cell, key, value);
    }

    @Override
    public @Nullable V get(Object key) {
        return inBucket(key, bucket -> {
            V value = readable(bucket.get(key));
            watch(bucket.cell, key, value);
            return value;
        });
    }

    private void watch(Cell bucket, Object key, @Nullable Object value) {
        root.watch(
                key,
                value,
                () -> bucket.known() instanceof List<?> all
                        && all.stream().anyMatch(each -> SeparateValues.standsFor(each, value)));
    }

    @Override
    public boolean containsKey(Object key) {
        return inBucket(key, bucket -> bucket.get(key)) != null;
    }

    @Override
    public boolean containsValue(Object value) {
        return super.containsValue(Objects.requireNonNull(value));
    }

    @Override
    public @Nullable V put(K key, V value) {
        Objects.requireNonNull(value);
        return change(key, before -> value, false);
    }

    /** Stores the mappings in any order, and not atomically. Those that belong to one bucket are sent together. */
    @Override
    public void putAll(Map<? extends K, ? extends V> mappings) {
        Queue<Bucket.Mapping> left = new PriorityQueue<>(Comparator.comparingInt(Bucket.Mapping::hash));
        mappings.forEach(
                (key, value) -> left.add(new Bucket.Mapping(Bucket.hash(key), key, Objects.requireNonNull(value))));
        while (!left.isEmpty()) {
            inBucket(left.element().key(), bucket -> {
                bucket.putFirst(left).forEach(stored -> onStored(bucket, stored.key(), stored.value()));
                return null;
            });
        }
    }

    @Override
    public @Nullable V remove(Object key) {
        return change(key, before -> null, false);
    }

    @Override
    public @Nullable V putIfAbsent(K key, V value) {
        Objects.requireNonNull(value);
        V present = get(key);
        return present == null ? change(key, before -> before == null ? value : before, false) : present;
    }

    @Override
    public boolean remove(Object key, @Nullable Object value) {
        Objects.requireNonNull(key);
        return value != null && value.equals(change(key, before -> value.equals(before) ? null : before, false));
    }

    @Override
    public boolean replace(K key, V expected, V value) {
        Objects.requireNonNull(expected);
        Objects.requireNonNull(value);
        return expected.equals(change(key, before -> expected.equals(before) ? value : before, false));
    }

    @Override
    public @Nullable V replace(K key, V value) {
        Objects.requireNonNull(value);
        return change(key, before -> before == null ? null : value, false);
    }

    @Override
    public V getOrDefault(Object key, V other) {
        V found = get(key);
        return found == null ? other : found;
    }

    @Override
    public @Nullable V compute(K key, BiFunction<? super K, ? super @Nullable V, ? extends @Nullable V> function) {
        Objects.requireNonNull(function);
        return change(key, before -> function.apply(key, before), true);
    }

    @Override
    public @Nullable V computeIfAbsent(K key, Function<? super K, ? extends @Nullable V> function) {
        Objects.requireNonNull(function);
        V present = get(key);
        return present == null ? change(key, before -> before == null ? function.apply(key) : before, true) : present;
    }

    @Override
    public @Nullable V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends @Nullable V> function) {
        Objects.requireNonNull(function);
        return change(key, before -> before == null ? null : function.apply(key, before), true);
    }

    @Override
    public @Nullable V merge(K key, V value, BiFunction<? super V, ? super V, ? extends @Nullable V> function) {
        Objects.requireNonNull(value);
        Objects.requireNonNull(function);
        return change(key, before -> before == null ? value : function.apply(before, value), true);
    }

    /** Removes all mappings. The operation is not atomic: it clears one hash bucket at a time. */
    @Override
    public void clear() {
        buckets().forEachRemaining(bucket -> Bucket.clear(bucket, root::unwatch));
    }

    /**
     * Discards the mappings whose key or value this program cannot read, one hash bucket at a time.
     *
     * @return the number of discarded mappings
     */
    public int removeUnreadable() {
        int count = 0;
        for (Iterator<Cell> buckets = buckets(); buckets.hasNext(); ) {
            count += Bucket.removeUnreadable(buckets.next());
        }
        return count;
    }

    @Override
    public int size() {
        long size = 0;
        for (Iterator<Cell> buckets = buckets(); buckets.hasNext(); ) {
            size += entriesOf(buckets.next()).size() / 2;
        }
        return (int) Math.min(Integer.MAX_VALUE, size);
    }

    @Override
    public boolean isEmpty() {
        return !keySet().iterator().hasNext();
    }

    @Override
    public Set<K> keySet() {
        return new Keys();
    }

    @Override
    public Collection<V> values() {
        return new AllValues();
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new Entries();
    }

    /** Reads a bucket without its monitor. */
    private static List<Object> entriesOf(Cell bucket) {
        List<Object> entries = Bucket.entries(bucket);
        bucket.completeRead();
        return entries;
    }

    /** Returns an iterator over all buckets that reflects the state at the time of this call or later. */
    private Iterator<Cell> buckets() {
        root.acquire();
        Deque<Cell> left = new ArrayDeque<>();
        left.push(root);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return !left.isEmpty();
            }

            @Override
            public Cell next() {
                while (true) {
                    Cell next = left.pop();
                    List<Cell> parts = Bucket.parts(next);
                    if (parts == null) {
                        return next;
                    }
                    parts.forEach(left::push);
                }
            }
        };
    }

    /** A weakly consistent iterator that returns the contents that each bucket has when it is reached. */
    private final class EntryIterator implements Iterator<Map.Entry<K, V>> {
        private final Iterator<Cell> buckets = buckets();
        private final boolean givesValues;
        private Cell bucket = root;
        private List<Object> entries = List.of();
        private int at;
        /** The value of the next mapping, or null if it is not known yet. It is loaded only if values are given. */
        private @Nullable Object nextValue;

        private @Nullable K last;

        EntryIterator(boolean givesValues) {
            this.givesValues = givesValues;
        }

        @Override
        public boolean hasNext() {
            while (nextValue == null && (at < entries.size() || buckets.hasNext())) {
                if (at < entries.size()) {
                    nextValue = givesValues ? SeparateValues.resolve(entries.get(at + 1)) : entries.get(at + 1);
                    at += nextValue == null ? 2 : 0; // removed since the bucket was read
                } else {
                    bucket = buckets.next();
                    entries = entriesOf(bucket);
                    at = 0;
                }
            }
            return nextValue != null;
        }

        @Override
        @SuppressWarnings("unchecked") // a value of the wrong type fails when the caller uses it
        public Map.Entry<K, V> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            K key = (K) entries.get(at);
            V value = (V) Objects.requireNonNull(nextValue);
            nextValue = null;
            at += 2;
            last = null;
            Bucket.readable(key);
            last = key;
            watch(bucket, key, givesValues ? readable(value) : null);
            return new SimpleEntry<>(key, value) {
                private static final long serialVersionUID = 1L;

                @Override
                public V setValue(V now) {
                    put(key, now);
                    return super.setValue(now);
                }
            };
        }

        @Override
        public void remove() {
            K key = last;
            if (key == null) {
                throw new IllegalStateException();
            }
            last = null;
            discard(key);
        }
    }

    private final class Entries extends AbstractSet<Map.Entry<K, V>> {
        @Override
        public Iterator<Map.Entry<K, V>> iterator() {
            return new EntryIterator(true);
        }

        @Override
        public Spliterator<Map.Entry<K, V>> spliterator() {
            return new LateBindingSpliterator<>(Spliterator.DISTINCT, this::iterator);
        }

        @Override
        public int size() {
            return GridMap.this.size();
        }

        @Override
        public boolean isEmpty() {
            return !iterator().hasNext();
        }

        @Override
        public boolean contains(Object entry) {
            return entry instanceof Map.Entry<?, ?> mapping
                    && mapping.getKey() != null
                    && mapping.getValue() != null
                    && mapping.getValue().equals(get(mapping.getKey()));
        }

        @Override
        public boolean remove(Object entry) {
            return entry instanceof Map.Entry<?, ?> mapping
                    && mapping.getKey() != null
                    && GridMap.this.remove(mapping.getKey(), mapping.getValue());
        }

        @Override
        public void clear() {
            GridMap.this.clear();
        }
    }

    /** An iterator over either the keys or the values. */
    private final class Sides<E> implements Iterator<E> {
        private final Iterator<Map.Entry<K, V>> entries;
        private final Function<Map.Entry<K, V>, E> side;

        Sides(Function<Map.Entry<K, V>, E> side, boolean givesValues) {
            this.entries = new EntryIterator(givesValues);
            this.side = side;
        }

        @Override
        public boolean hasNext() {
            return entries.hasNext();
        }

        @Override
        public E next() {
            return side.apply(entries.next());
        }

        @Override
        public void remove() {
            entries.remove();
        }
    }

    private final class AllValues extends AbstractCollection<V> {
        @Override
        public Iterator<V> iterator() {
            return new Sides<>(Map.Entry::getValue, true);
        }

        @Override
        public Spliterator<V> spliterator() {
            return new LateBindingSpliterator<>(0, this::iterator);
        }

        @Override
        public int size() {
            return GridMap.this.size();
        }

        @Override
        public boolean isEmpty() {
            return GridMap.this.isEmpty();
        }

        @Override
        public boolean contains(Object value) {
            return containsValue(value);
        }

        @Override
        public void clear() {
            GridMap.this.clear();
        }
    }

    private final class Keys extends AbstractSet<K> {
        @Override
        public Iterator<K> iterator() {
            return new Sides<>(Map.Entry::getKey, false);
        }

        @Override
        public Spliterator<K> spliterator() {
            return new LateBindingSpliterator<>(Spliterator.DISTINCT, this::iterator);
        }

        @Override
        public int size() {
            return GridMap.this.size();
        }

        @Override
        public boolean isEmpty() {
            return GridMap.this.isEmpty();
        }

        @Override
        public boolean contains(Object key) {
            return containsKey(key);
        }

        @Override
        public boolean remove(Object key) {
            return discard(key);
        }

        @Override
        public void clear() {
            GridMap.this.clear();
        }
    }
}
