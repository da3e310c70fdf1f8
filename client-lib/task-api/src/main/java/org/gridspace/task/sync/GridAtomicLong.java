package org.gridspace.task.sync;

import java.util.function.LongBinaryOperator;
import java.util.function.LongUnaryOperator;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.task.heap.Cell;

/**
 * A distributed {@link java.util.concurrent.atomic.AtomicLong} that threads in all processes can update atomically.
 * Update functions are called exactly once, while other threads wait. Thread-safe.
 */
@PublicApi
public final class GridAtomicLong extends Number {
    private static final long serialVersionUID = 1L;

    private final Cell cell;

    /** Creates an instance without a name, whose value is 0. */
    public GridAtomicLong() {
        this(0);
    }

    /** Creates an instance without a name. */
    public GridAtomicLong(long value) {
        this(new Cell());
        cell.number(value);
    }

    /** Creates an instance whose value is stored in the given cell. */
    @Internal
    public GridAtomicLong(Cell cell) {
        this.cell = cell;
    }

    private long change(LongUnaryOperator function, boolean returnsNew) {
        cell.enter();
        try {
            long before = cell.number();
            long after = function.applyAsLong(before);
            if (after != before) {
                cell.number(after);
            }
            return returnsNew ? after : before;
        } finally {
            cell.exit();
        }
    }

    /** Returns the current value, with the cost and the memory effects of reading a volatile field of a shared object. */
    public long get() {
        return cell.volatileNumber();
    }

    /** Sets the value. */
    public void set(long value) {
        change(now -> value, false);
    }

    /** Sets the value. Equivalent to {@link #set}. */
    public void lazySet(long value) {
        set(value);
    }

    /** Atomically sets the value and returns the previous value. */
    public long getAndSet(long value) {
        return change(now -> value, false);
    }

    /**
     * Atomically sets the value if the current value equals {@code expected}.
     *
     * @return true if the value was set
     */
    public boolean compareAndSet(long expected, long value) {
        return change(now -> now == expected ? value : now, false) == expected;
    }

    /** Equivalent to {@link #compareAndSet}. This method never fails spuriously. */
    public boolean weakCompareAndSet(long expected, long value) {
        return compareAndSet(expected, value);
    }

    /** Atomically increments the value and returns the previous value. */
    public long getAndIncrement() {
        return getAndAdd(1);
    }

    /** Atomically decrements the value and returns the previous value. */
    public long getAndDecrement() {
        return getAndAdd(-1);
    }

    /** Atomically adds the given amount and returns the previous value. */
    public long getAndAdd(long more) {
        return change(now -> now + more, false);
    }

    /** Atomically increments the value and returns the updated value. */
    public long incrementAndGet() {
        return addAndGet(1);
    }

    /** Atomically decrements the value and returns the updated value. */
    public long decrementAndGet() {
        return addAndGet(-1);
    }

    /** Atomically adds the given amount and returns the updated value. */
    public long addAndGet(long more) {
        return change(now -> now + more, true);
    }

    /** Atomically replaces the value with the result of the function, and returns the previous value. */
    public long getAndUpdate(LongUnaryOperator function) {
        return change(function, false);
    }

    /** Atomically replaces the value with the result of the function, and returns the updated value. */
    public long updateAndGet(LongUnaryOperator function) {
        return change(function, true);
    }

    /**
     * Atomically replaces the value with the result of applying the function to the current value and {@code value},
     * and returns the previous value.
     */
    public long getAndAccumulate(long value, LongBinaryOperator function) {
        return change(now -> function.applyAsLong(now, value), false);
    }

    /**
     * Atomically replaces the value with the result of applying the function to the current value and {@code value},
     * and returns the updated value.
     */
    public long accumulateAndGet(long value, LongBinaryOperator function) {
        return change(now -> function.applyAsLong(now, value), true);
    }

    @Override
    public int intValue() {
        return (int) get();
    }

    @Override
    public long longValue() {
        return get();
    }

    @Override
    public float floatValue() {
        return get();
    }

    @Override
    public double doubleValue() {
        return get();
    }

    @Override
    public String toString() {
        return Long.toString(get());
    }
}
