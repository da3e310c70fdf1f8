package org.gridspace.task.sync;

import java.io.Serializable;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import org.gridspace.task.heap.Cell;
import org.jspecify.annotations.Nullable;

/**
 * An {@link java.util.concurrent.atomic.AtomicReference} for threads of all processes. Each process has a copy of the value: so values are compared by {@code equals}, and
 * whoever changes one in place sets it again. Functions are applied once, while others wait. Thread-safe.
 */
public final class GridAtomicReference<V> implements Serializable {
    private static final long serialVersionUID = 1L;

    private final Cell cell;

    /** The reference that is made of this cell. */
    public GridAtomicReference(Cell cell) {
        this.cell = cell;
    }

    @SuppressWarnings("unchecked") // whoever uses the name for something else finds out when he uses the value
    private @Nullable V change(UnaryOperator<@Nullable V> function, boolean answersNew) {
        cell.enter();
        try {
            @Nullable V before = (V) Values.of(cell);
            @Nullable V after = function.apply(before);
            Values.put(cell, after);
            return answersNew ? after : before;
        } finally {
            cell.exit();
        }
    }

    /** The value at this moment. */
    @SuppressWarnings("unchecked") // as above
    public @Nullable V get() {
        cell.enter();
        try {
            return (V) Values.of(cell);
        } finally {
            cell.exit();
        }
    }

    /** Makes it another one. */
    public void set(@Nullable V value) {
        change(now -> value, false);
    }

    /** As {@link #set}. */
    public void lazySet(@Nullable V value) {
        set(value);
    }

    /** Makes it another one, and answers what it was. */
    public @Nullable V getAndSet(@Nullable V value) {
        return change(now -> value, false);
    }

    /** Makes it another one if it equals what is expected; whether it did. */
    public boolean compareAndSet(@Nullable V expected, @Nullable V value) {
        cell.enter();
        try {
            boolean equal = Objects.equals(Values.of(cell), expected);
            if (equal) {
                Values.put(cell, value);
            }
            return equal;
        } finally {
            cell.exit();
        }
    }

    /** As {@link #compareAndSet}: it never fails for no reason. */
    public boolean weakCompareAndSet(@Nullable V expected, @Nullable V value) {
        return compareAndSet(expected, value);
    }

    /** Makes it what the function says, and answers what it was. */
    public @Nullable V getAndUpdate(UnaryOperator<@Nullable V> function) {
        return change(function, false);
    }

    /** Makes it what the function says, and answers that. */
    public @Nullable V updateAndGet(UnaryOperator<@Nullable V> function) {
        return change(function, true);
    }

    /** Makes it what the function says of it and {@code value}, and answers what it was. */
    public @Nullable V getAndAccumulate(@Nullable V value, BinaryOperator<@Nullable V> function) {
        return change(now -> function.apply(now, value), false);
    }

    /** Makes it what the function says of it and {@code value}, and answers that. */
    public @Nullable V accumulateAndGet(@Nullable V value, BinaryOperator<@Nullable V> function) {
        return change(now -> function.apply(now, value), true);
    }

    @Override
    public String toString() {
        return String.valueOf(get());
    }
}
