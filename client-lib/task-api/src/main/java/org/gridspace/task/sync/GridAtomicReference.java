package org.gridspace.task.sync;

import java.io.Serializable;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.task.heap.Cell;
import org.gridspace.task.heap.UnreadableSharedValue;
import org.jspecify.annotations.Nullable;

/**
 * A distributed {@link java.util.concurrent.atomic.AtomicReference} that threads in all processes can update
 * atomically.
 *
 * <p>Each process has its own copy of the value. Values are therefore compared with {@code equals}, and a value that is
 * modified in place must be set again. Update functions are called exactly once, while other threads wait. Thread-safe.
 *
 * @param <V> the type of the value
 */
@PublicApi
public final class GridAtomicReference<V> implements Serializable {
    private static final long serialVersionUID = 1L;

    private final Cell cell;

    /** Creates an instance without a name, whose value is null. */
    public GridAtomicReference() {
        this(new Cell());
    }

    /** Creates an instance without a name. */
    public GridAtomicReference(@Nullable V value) {
        this.cell = new Cell();
        CellValues.put(cell, cell, value);
    }

    private GridAtomicReference(Cell cell) {
        this.cell = cell;
    }

    /** Returns an instance whose value is stored in the given cell. */
    @Internal
    public static <V> GridAtomicReference<V> in(Cell cell) {
        return new GridAtomicReference<>(cell);
    }

    private @Nullable V value() {
        return readable(CellValues.of(cell));
    }

    @SuppressWarnings("unchecked") // a value of the wrong type fails when the caller uses it
    private @Nullable V readable(@Nullable Object stored) {
        return (V) UnreadableSharedValue.require(
                stored,
                "The value stays in the reference. Read it with the classes that wrote it, or replace it with set");
    }

    private @Nullable V change(UnaryOperator<@Nullable V> function, boolean returnsNew) {
        cell.enter();
        try {
            @Nullable V before = value();
            @Nullable V after = function.apply(before);
            CellValues.put(cell, cell, after);
            return returnsNew ? after : before;
        } finally {
            cell.exit();
        }
    }

    /** Returns the current value, with the cost and the memory effects of reading a volatile field of a shared object. */
    public @Nullable V get() {
        V value = readable(CellValues.unwrap(cell.volatileValue()));
        CellValues.watch(cell, cell, value);
        return value;
    }

    /** Sets the value, even if this program cannot read the previous one. */
    public void set(@Nullable V value) {
        cell.enter();
        try {
            CellValues.put(cell, cell, value);
        } finally {
            cell.exit();
        }
    }

    /** Sets the value. Equivalent to {@link #set}. */
    public void lazySet(@Nullable V value) {
        set(value);
    }

    /** Atomically sets the value and returns the previous value. */
    public @Nullable V getAndSet(@Nullable V value) {
        return change(now -> value, false);
    }

    /**
     * Atomically sets the value if the current value is equal to {@code expected} according to {@code equals}.
     *
     * @return true if the value was set
     */
    public boolean compareAndSet(@Nullable V expected, @Nullable V value) {
        cell.enter();
        try {
            boolean equal = Objects.equals(value(), expected);
            if (equal) {
                CellValues.put(cell, cell, value);
            }
            return equal;
        } finally {
            cell.exit();
        }
    }

    /** Equivalent to {@link #compareAndSet}. This method never fails spuriously. */
    public boolean weakCompareAndSet(@Nullable V expected, @Nullable V value) {
        return compareAndSet(expected, value);
    }

    /** Atomically replaces the value with the result of the function, and returns the previous value. */
    public @Nullable V getAndUpdate(UnaryOperator<@Nullable V> function) {
        return change(function, false);
    }

    /** Atomically replaces the value with the result of the function, and returns the updated value. */
    public @Nullable V updateAndGet(UnaryOperator<@Nullable V> function) {
        return change(function, true);
    }

    /**
     * Atomically replaces the value with the result of applying the function to the current value and {@code value},
     * and returns the previous value.
     */
    public @Nullable V getAndAccumulate(@Nullable V value, BinaryOperator<@Nullable V> function) {
        return change(now -> function.apply(now, value), false);
    }

    /**
     * Atomically replaces the value with the result of applying the function to the current value and {@code value},
     * and returns the updated value.
     */
    public @Nullable V accumulateAndGet(@Nullable V value, BinaryOperator<@Nullable V> function) {
        return change(now -> function.apply(now, value), true);
    }

    @Override
    public String toString() {
        return String.valueOf(get());
    }
}
