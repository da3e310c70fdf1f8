package org.gridspace.task.sync;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.gridspace.task.heap.Cell;
import org.gridspace.task.heap.SeparateValues;
import org.gridspace.task.heap.UnreadableSharedValue;
import org.jspecify.annotations.Nullable;

/**
 * One bucket of a {@link GridMap}: a small shared object ({@link Cell}) that stores a list of alternating keys and
 * values. When a bucket grows too large, its mappings are split among child cells, and the cell permanently becomes an
 * inner node of a hash trie. Lookups can therefore traverse inner nodes without entering their monitors. A list of odd
 * size marks an inner node. A large value is {@linkplain SeparateValues stored in a cell of its own}.
 *
 * <p>Each instance serves one operation of a thread that holds the cell's monitor.
 */
final class Bucket {
    private static final int PART_BITS = 2;
    private static final int PARTS = 1 << PART_BITS;
    /** Maximum number of mappings in a bucket before it is split. */
    private static final int MOST = 16;

    /** Maximum number of mappings that {@link #putFirst} stores. */
    private static final int AT_ONCE = 1_000;

    private static final int SPREAD = 0x9E3779B9;

    final Cell cell;
    private final int depth;
    private final List<Object> before;

    /** A mapping that has yet to be stored, with the {@linkplain Bucket#hash hash code} of its key. */
    record Mapping(int hash, Object key, Object value) {}

    Bucket(Cell cell, int depth) {
        this.cell = cell;
        this.depth = depth;
        this.before = entries(cell);
    }

    /** Returns a hash code that is the same in all processes. Its highest bits select the child at each level. */
    static int hash(Object key) {
        int hash = KeyHash.of(key);
        return (hash ^ hash >>> 15) * SPREAD;
    }

    static int part(int hash, int depth) {
        return hash << depth * PART_BITS >>> Integer.SIZE - PART_BITS;
    }

    /** Returns whether two hash codes lead to the same cell at this bucket's depth. */
    private boolean haveSamePath(int hash, int other) {
        return Integer.numberOfLeadingZeros(hash ^ other) >= depth * PART_BITS;
    }

    /**
     * Returns the child cells, or null if the cell has not been split. Waits for a split that is not yet published,
     * because changes to its cells would be discarded with it.
     */
    static @Nullable List<Cell> parts(Cell cell) {
        return partsIn(cell.stored()) == null ? null : partsIn(cell.settled());
    }

    @SuppressWarnings("unchecked") // only malicious code stores other types, which fail on use
    private static @Nullable List<Cell> partsIn(@Nullable Object stored) {
        return stored instanceof List<?> list && list.size() == PARTS + 1 ? (List<Cell>) list.subList(0, PARTS) : null;
    }

    /** Returns the current keys and values of a cell, with placeholders for those that cannot be read. */
    @SuppressWarnings("unchecked") // every element is an Object
    static List<Object> entries(Cell cell) {
        Object stored = UnreadableSharedValue.require(
                cell.stored(),
                "An earlier release has stored the value together with other mappings. Put one of them again with"
                        + " this release and the classes that wrote them, or clear the map");
        return stored instanceof List<?> list && list.size() % 2 == 0 ? (List<Object>) list : List.of();
    }

    /** Returns a stored key or value, loading it if it is large, or throws if it is a placeholder. */
    static @Nullable Object readable(@Nullable Object stored) {
        return UnreadableSharedValue.require(
                SeparateValues.resolve(stored),
                "The mapping stays in the map. Read it with the classes that wrote it, or discard it with map.keySet().remove(key)"
                        + " or ((GridMap<?, ?>) map).removeUnreadable()");
    }

    static int removeUnreadable(Cell cell) {
        cell.enter();
        try {
            List<Object> before = entries(cell);
            var entries = new SeparateValues(before);
            for (int i = entries.size() - 2; i >= 0; i -= 2) {
                List<Object> mapping = entries.subList(i, i + 2);
                if (mapping.stream().map(SeparateValues::resolve).anyMatch(UnreadableSharedValue.class::isInstance)) {
                    SeparateValues.replace(mapping.get(1), null);
                    mapping.clear();
                }
            }
            if (entries.size() < before.size()) {
                store(cell, entries);
            }
            return (before.size() - entries.size()) / 2;
        } finally {
            cell.exit();
        }
    }

    private static void store(Cell cell, List<Object> entries) {
        cell.value(entries.isEmpty() ? null : new SeparateValues(entries));
    }

    static void clear(Cell cell, Consumer<Object> removedKeys) {
        cell.enter();
        try {
            boolean isUnreadable = cell.stored() instanceof UnreadableSharedValue;
            List<Object> entries = isUnreadable ? List.of() : entries(cell);
            if (isUnreadable || !entries.isEmpty()) {
                cell.value(null);
            }
            for (int i = 0; i < entries.size(); i += 2) {
                SeparateValues.replace(entries.get(i + 1), null);
                removedKeys.accept(entries.get(i));
            }
        } finally {
            cell.exit();
        }
    }

    private static int indexOf(List<Object> entries, Object key) {
        for (int i = 0; i < entries.size(); i += 2) {
            if (key.equals(entries.get(i))) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the stored value of a key, which may not be {@linkplain #readable readable} yet, or null if there is none. */
    @Nullable
    Object get(Object key) {
        int at = indexOf(before, key);
        if (at < 0 && !KeyHash.isPlain(key) && !(key instanceof Enum)) {
            requireComparableKeys(key);
        }
        return at < 0 ? null : before.get(at + 1);
    }

    /** Sets the value for a key, or removes the mapping if the value is null. */
    void put(Object key, @Nullable Object value) {
        if (parts(cell) != null || entries(cell) != before && !entries(cell).equals(before)) {
            throw new IllegalStateException("Recursive update");
        }
        List<Object> entries = new SeparateValues(before);
        set(entries, key, value);
        storeOrSplit(cell, depth, entries);
    }

    /**
     * Moves the first mappings of a queue into this bucket, for as long as they belong here, and returns them.
     *
     * @param left is ordered by hash code, and starts with a mapping of this bucket
     */
    List<Mapping> putFirst(Queue<Mapping> left) {
        int hash = left.element().hash;
        List<Mapping> moved = new ArrayList<>();
        List<Object> entries = new SeparateValues(before);
        while (moved.size() < AT_ONCE && !left.isEmpty() && haveSamePath(hash, left.element().hash)) {
            Mapping next = left.remove();
            readable(get(next.key)); // a value that this program cannot read must stay
            set(entries, next.key, next.value);
            moved.add(next);
        }
        storeOrSplit(cell, depth, entries);
        return moved;
    }

    private static void set(List<Object> entries, Object key, @Nullable Object value) {
        int at = indexOf(entries, key);
        if (value == null && at >= 0) {
            SeparateValues.replace(entries.get(at + 1), null);
            entries.subList(at, at + 2).clear();
        } else if (value != null && at >= 0) {
            entries.set(at + 1, Objects.requireNonNull(SeparateValues.replace(entries.get(at + 1), value)));
        } else if (value != null) {
            KeyHash.requireFindable(key);
            entries.add(key);
            entries.add(value);
        }
    }

    private static void storeOrSplit(Cell cell, int depth, List<Object> entries) {
        if (entries.size() > 2 * MOST && (depth + 1) * PART_BITS < Integer.SIZE && hasReadableKeys(entries)) {
            cell.value(split(entries, depth));
            cell.number(PARTS); // lets the space tell an inner node from mappings, and so remove an empty map
        } else {
            store(cell, entries);
        }
    }

    /** A key that cannot be read has no hash code, so its bucket cannot be split. */
    private static boolean hasReadableKeys(List<Object> entries) {
        return IntStream.range(0, entries.size() / 2)
                .noneMatch(i -> entries.get(2 * i) instanceof UnreadableSharedValue);
    }

    private static List<Object> split(List<Object> entries, int depth) {
        List<List<Object>> parts = new ArrayList<>();
        for (int i = 0; i < PARTS; i++) {
            parts.add(new ArrayList<>());
        }
        for (int i = 0; i < entries.size(); i += 2) {
            parts.get(part(hash(entries.get(i)), depth)).addAll(entries.subList(i, i + 2));
        }
        List<Object> cells = new ArrayList<>();
        for (List<Object> part : parts) {
            var child = new Cell();
            storeOrSplit(child, depth + 1, part);
            cells.add(child);
        }
        cells.add(PARTS);
        return List.copyOf(cells);
    }

    /**
     * Refuses a failed lookup if the bucket has a key that cannot be read, which may be the wanted one. Also refuses it if
     * this process would choose another bucket for a key, because the writer has computed another hash code.
     */
    private void requireComparableKeys(Object key) {
        int hash = hash(key);
        for (int i = 0; i < before.size(); i += 2) {
            readable(before.get(i));
            if (!haveSamePath(hash(before.get(i)), hash)) {
                throw KeyHash.refusal(
                        before.get(i),
                        "its hashCode has changed since it was stored, or differs between processes, as that of an enum"
                                + " constant or a class does");
            }
        }
    }
}
