package org.gridspace.task.sync;

import java.util.function.LongBinaryOperator;
import java.util.function.LongUnaryOperator;
import org.gridspace.task.heap.Cell;

/**
 * An {@link java.util.concurrent.atomic.AtomicLong} for threads of all processes. Functions are applied once, while others wait. Thread-safe.
 */
public final class GridAtomicLong extends Number {
    private static final long serialVersionUID = 1L;

    private final Cell cell;

    /** The number that is this cell's. */
    public GridAtomicLong(Cell cell) {
        this.cell = cell;
    }

    private long change(LongUnaryOperator function, boolean answersNew) {
        cell.enter();
        try {
            long before = cell.number();
            long after = function.applyAsLong(before);
            if (after != before) {
                cell.number(after);
            }
            return answersNew ? after : before;
        } finally {
            cell.exit();
        }
    }

    /** The number at this moment. */
    public long get() {
        return change(now -> now, false);
    }

    /** Makes it another one. */
    public void set(long value) {
        change(now -> value, false);
    }

    /** As {@link #set}. */
    public void lazySet(long value) {
        set(value);
    }

    /** Makes it another one, and answers what it was. */
    public long getAndSet(long value) {
        return change(now -> value, false);
    }

    /** Makes it another one if it is as expected; whether it was. */
    public boolean compareAndSet(long expected, long value) {
        return change(now -> now == expected ? value : now, false) == expected;
    }

    /** As {@link #compareAndSet}: it never fails for no reason. */
    public boolean weakCompareAndSet(long expected, long value) {
        return compareAndSet(expected, value);
    }

    /** Adds 1, and answers what it was. */
    public long getAndIncrement() {
        return getAndAdd(1);
    }

    /** Takes 1 off, and answers what it was. */
    public long getAndDecrement() {
        return getAndAdd(-1);
    }

    /** Adds something, and answers what it was. */
    public long getAndAdd(long more) {
        return change(now -> now + more, false);
    }

    /** Adds 1, and answers what it is now. */
    public long incrementAndGet() {
        return addAndGet(1);
    }

    /** Takes 1 off, and answers what it is now. */
    public long decrementAndGet() {
        return addAndGet(-1);
    }

    /** Adds something, and answers what it is now. */
    public long addAndGet(long more) {
        return change(now -> now + more, true);
    }

    /** Makes it what the function says, and answers what it was. */
    public long getAndUpdate(LongUnaryOperator function) {
        return change(function, false);
    }

    /** Makes it what the function says, and answers that. */
    public long updateAndGet(LongUnaryOperator function) {
        return change(function, true);
    }

    /** Makes it what the function says of it and {@code value}, and answers what it was. */
    public long getAndAccumulate(long value, LongBinaryOperator function) {
        return change(now -> function.applyAsLong(now, value), false);
    }

    /** Makes it what the function says of it and {@code value}, and answers that. */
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
