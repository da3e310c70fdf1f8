package org.gridspace.task.heap;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A shared object with two fields and a monitor, for code that isn't woven: what the grid's synchronizers are made of. Its fields may be read and written only by a thread that is in
 * the monitor. Beside them, each process may have a claim on it, a number that is gone when the process is. Thread-safe.
 */
public final class Cell extends HeapObject implements Woven {
    private static final long serialVersionUID = 1L;
    private static final String NAME = Cell.class.getName();
    private static final int VALUE = 0;
    private static final int NUMBER = 1;

    private transient @Nullable Object value;
    private transient long number;
    private transient @Nullable Object own; // guarded by this

    /** With nothing in it. */
    public Cell() {}

    /** One that is filled later. */
    public Cell(Hollow hollow) {
        super(hollow);
    }

    /** Enters the monitor, however often this thread is in it, and however often it's interrupted. */
    public void enter() {
        monitor().enter();
    }

    /**
     * Leaves the monitor. Others see then what was changed.
     *
     * @throws HeapFailure if it was lost, or the space doesn't take what was changed; this thread is out of it all the same
     */
    public void exit() {
        monitor().exit();
    }

    /** Whether this thread is in the monitor. */
    public boolean isMine() {
        return monitor().isMine();
    }

    /** Leaves the monitor until there's a signal, or the time is up; 0 for ever. There may be a signal that nobody has given. */
    public void await(long time, TimeUnit unit) throws InterruptedException {
        monitor().await(unit.toNanos(time));
    }

    /** Lets those go on who wait, one or all. */
    public void signal(boolean all) {
        monitor().signal(all);
    }

    /** Anything that travels with tasks. Whoever changes it in place puts it back. */
    public @Nullable Object value() {
        SharedMemory.read(this);
        return value;
    }

    /** The value as far as this process knows. Any thread may look. */
    public @Nullable Object known() {
        return value;
    }

    /** Puts another value in. */
    public void value(@Nullable Object now) {
        SharedMemory.read(this);
        value = now;
        SharedMemory.wrote(this, VALUE);
    }

    /** Any number, at first 0. */
    public long number() {
        SharedMemory.read(this);
        return number;
    }

    /** Puts another number in. */
    public void number(long now) {
        SharedMemory.read(this);
        number = now;
        SharedMemory.wrote(this, NUMBER);
    }

    /** What all processes claim, this one included. When one ends, those who wait get a signal. */
    public long claimed() {
        SharedMemory.read(this);
        return Claims.sum(this);
    }

    /** What this process claims. 0 if its claim was lost, since it wasn't heard of for too long. */
    public long claim() {
        SharedMemory.read(this);
        return Claims.own(this);
    }

    /** Claims this much for this process instead of what it has. It counts, for others too, when this returns. */
    public void claim(long much) {
        SharedMemory.read(this);
        Claims.set(this, much);
    }

    /** What each process claims, by the number that it has among those that use this heap. */
    public Map<Long, Long> claims() {
        SharedMemory.read(this);
        return Claims.all(this);
    }

    /** The number that this process has in {@link #claims}. */
    public long process() {
        return Claims.node(this).heap.process();
    }

    /** What this process alone notes about it. It stays as long as the cell is used here. */
    public synchronized <T> T own(Class<T> type, Supplier<T> first) {
        if (own == null) {
            own = first.get();
        }
        return type.cast(own);
    }

    /** Sees whatever others have given up in this heap, outside of monitors too. */
    public void acquire() {
        Claims.node(this).heap.acquire();
    }

    /** What to throw if this process finds that it has lost what it had claimed. */
    public RuntimeException lost(String message) {
        return Claims.node(this).heap.port().lost(new HeapFailure(HeapFailure.Reason.LOST, message, null));
    }

    @Override
    public @Nullable Object sharedField(int field) {
        return field == VALUE ? value : (Object) number;
    }

    @Override
    public void sharedField(int field, @Nullable Object now) {
        if (field == VALUE) {
            value = now;
        } else if (now instanceof Long its) {
            number = its;
        }
    }

    @Override
    public String sharedFields() {
        return NAME + ".value Ljava/lang/Object;\n" + NAME + ".number J";
    }
}
