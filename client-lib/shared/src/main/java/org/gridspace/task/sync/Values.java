package org.gridspace.task.sync;

import java.util.AbstractMap.SimpleImmutableEntry;
import org.gridspace.task.heap.Cell;
import org.jspecify.annotations.Nullable;

/** Programs' values in cells. An array in a cell would be one that all processes change; these are copied as all else is. No state. */
final class Values {
    private Values() {}

    static void put(Cell cell, @Nullable Object value) {
        boolean isWrapped = value instanceof SimpleImmutableEntry
                || value != null && value.getClass().isArray();
        cell.value(isWrapped ? new SimpleImmutableEntry<>("", value) : value);
    }

    static @Nullable Object of(Cell cell) {
        Object value = cell.value();
        return value instanceof SimpleImmutableEntry<?, ?> wrapped ? wrapped.getValue() : value;
    }
}
