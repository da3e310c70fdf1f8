package org.gridspace.task.sync;

import java.util.AbstractMap.SimpleImmutableEntry;
import org.gridspace.task.heap.Cell;
import org.jspecify.annotations.Nullable;

/**
 * Stores a program's values in the shared {@link Cell} objects behind distributed collections and variables, so that
 * each process reads a copy. Arrays are wrapped so that they are copied like other values; an array stored directly in
 * a cell would be shared by all processes. Stateless.
 */
final class CellValues {
    private CellValues() {}

    /** Stores a value in a cell of the queue or reference with the given root, and watches the value. */
    static void put(Cell root, Cell cell, @Nullable Object value) {
        boolean isWrapped = value instanceof SimpleImmutableEntry
                || value != null && value.getClass().isArray();
        cell.value(isWrapped ? new SimpleImmutableEntry<>("", value) : value);
        root.unwatch(cell);
        watch(root, cell, value);
    }

    /** Returns the value, or a placeholder if it {@linkplain Cell#stored cannot be read}. */
    static @Nullable Object of(Cell cell) {
        return unwrap(cell.stored());
    }

    /** {@linkplain Cell#watch Watches} the value of a cell that belongs to the queue or reference with that root. */
    @SuppressWarnings("ReferenceEquality") // an equal value is another copy
    static void watch(Cell root, Cell cell, @Nullable Object value) {
        root.watch(cell, value, () -> unwrap(cell.known()) == value);
    }

    /** Returns the program's value for the contents of a cell. */
    static @Nullable Object unwrap(@Nullable Object value) {
        return value instanceof SimpleImmutableEntry<?, ?> wrapped ? wrapped.getValue() : value;
    }
}
