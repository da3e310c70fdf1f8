package org.gridspace.task.sync;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.task.heap.Cell;
import org.jspecify.annotations.Nullable;

/**
 * Some of a map's mappings, all in one cell: keys and values in turn. When there are too many, the cell refers to others from then on, each with a part of them, and never has mappings
 * again: so who only looks for the way needn't be in its monitor. A list of an odd size says that it's the latter. For one visit of a thread that is in the cell's monitor.
 */
final class Bucket {
    private static final int PART_BITS = 2;
    private static final int PARTS = 1 << PART_BITS;
    /** Mappings that have a cell together. */
    private static final int MOST = 16;

    private static final int SPREAD = 0x9E3779B9;

    private final Cell cell;
    private final int depth;
    private final List<Object> before;

    Bucket(Cell cell, int depth) {
        this.cell = cell;
        this.depth = depth;
        this.before = entries(cell);
    }

    /** The same in each process; by its highest bits a mapping finds its part. */
    static int hash(Object key) {
        int hash = KeyHash.of(key);
        return (hash ^ hash >>> 15) * SPREAD;
    }

    static int part(int hash, int depth) {
        return hash << depth * PART_BITS >>> Integer.SIZE - PART_BITS;
    }

    /** The cells that have what this one had; null if it has it still. */
    @SuppressWarnings(
            "unchecked") // what else is in there was put there by somebody who means harm, and fails where it's used
    static @Nullable List<Cell> parts(Cell cell) {
        return cell.value() instanceof List<?> list && list.size() == PARTS + 1
                ? (List<Cell>) list.subList(0, PARTS)
                : null;
    }

    /** What it has now. */
    @SuppressWarnings("unchecked") // anything is an object
    static List<Object> entries(Cell cell) {
        return cell.value() instanceof List<?> list && list.size() % 2 == 0 ? (List<Object>) list : List.of();
    }

    static void clear(Cell cell) {
        cell.enter();
        try {
            if (!entries(cell).isEmpty()) {
                cell.value(null);
            }
        } finally {
            cell.exit();
        }
    }

    private int indexOf(Object key) {
        for (int i = 0; i < before.size(); i += 2) {
            if (key.equals(before.get(i))) {
                return i;
            }
        }
        return -1;
    }

    @Nullable
    Object get(Object key) {
        int at = indexOf(key);
        return at < 0 ? null : before.get(at + 1);
    }

    /** Puts something in a mapping's place; null removes it. */
    void put(Object key, @Nullable Object value) {
        if (parts(cell) != null || entries(cell) != before && !entries(cell).equals(before)) {
            throw new IllegalStateException("Recursive update");
        }
        List<Object> entries = new ArrayList<>(before);
        int at = indexOf(key);
        if (value == null && at >= 0) {
            entries.subList(at, at + 2).clear();
        } else if (value != null && at >= 0) {
            entries.set(at + 1, value);
        } else if (value != null) {
            requireOwnHash(key);
            entries.add(key);
            entries.add(value);
        }
        if (entries.size() > 2 * MOST && (depth + 1) * PART_BITS < Integer.SIZE) {
            cell.value(split(entries));
        } else {
            cell.value(entries.isEmpty() ? null : List.copyOf(entries));
        }
    }

    private List<Object> split(List<Object> entries) {
        List<List<Object>> parts = new ArrayList<>();
        for (int i = 0; i < PARTS; i++) {
            parts.add(new ArrayList<>());
        }
        for (int i = 0; i < entries.size(); i += 2) {
            parts.get(part(hash(entries.get(i)), depth)).addAll(entries.subList(i, i + 2));
        }
        List<Object> cells = new ArrayList<>();
        for (List<Object> part : parts) {
            var its = new Cell();
            its.value(part.isEmpty() ? null : List.copyOf(part));
            cells.add(its);
        }
        cells.add(PARTS);
        return List.copyOf(cells);
    }

    /** Another process would look for it somewhere else. */
    private static void requireOwnHash(Object key) {
        if (key.hashCode() == System.identityHashCode(key) && !(key instanceof Enum) && isInherited(key.getClass())) {
            throw new IllegalArgumentException("a key of " + key.getClass().getName()
                    + ", which has no hashCode of its own, can't be found by other processes");
        }
    }

    private static boolean isInherited(Class<?> type) {
        try {
            return type.getMethod("hashCode").getDeclaringClass() == Object.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("everything has a hash code", e);
        }
    }
}
