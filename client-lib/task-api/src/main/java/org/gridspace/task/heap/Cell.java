package org.gridspace.task.heap;

import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A shared object with a value, a number and a monitor, for use by code whose bytecode Gridspace has not rewritten
 * (woven). The grid's synchronizers are built from cells. A thread may write the fields only while it holds the
 * monitor, and reads them under the monitor or with the methods for volatile reads.
 *
 * <p>In addition, each process may have a <em>claim</em> on the cell: a number that the space removes when the
 * process's session ends. Thread-safe.
 */
public final class Cell extends HeapObject implements Woven {
    private static final long serialVersionUID = 1L;
    private static final String NAME = Cell.class.getName();
    private static final int VALUE = 0;
    private static final int NUMBER = 1;

    private transient volatile @Nullable Object value;
    private transient volatile long number;
    /** The thread whose changes under the monitor are not yet published. Written under this. */
    private transient volatile @Nullable Thread writer;
    /** The number of times that a writer has published or discarded its changes. Written under this. */
    private transient volatile int writes;
    /** This process's claim. While the cell is shared, the claim in the space counts instead, unless this one is deferred. */
    transient volatile long localClaim;
    /** The token of the cached monitor until whose return the claim is deferred, or 0. */
    transient volatile long deferredUnder;

    private transient long process;
    private transient volatile @Nullable EndAction endAction;
    private transient Effect effect = Effect.NONE;
    private transient volatile @Nullable Object own; // written under this

    /** An action at the end of a task or program. */
    @FunctionalInterface
    public interface EndAction {
        /** @param warnings receives each difference from threads, as a sentence without its subject */
        void run(Consumer<String> warnings);
    }

    /** Creates an empty cell. */
    public Cell() {}

    /** Creates the local copy of a shared cell, whose fields are loaded later. */
    public Cell(Hollow hollow) {
        super(hollow);
    }

    /** Enters the monitor. The monitor is reentrant, and waiting for it is not interruptible. */
    public void enter() {
        monitor().enter();
    }

    /**
     * Exits the monitor and makes the changes visible to other processes.
     *
     * @throws HeapFailure if the monitor was lost or the space rejects the changes; the thread has still exited the
     *     monitor
     */
    public void exit() {
        try {
            monitor().exit();
        } finally {
            if (writer == Thread.currentThread() && !isMine()) {
                endWriting();
            }
        }
    }

    private synchronized void beginWriting() {
        writer = Thread.currentThread();
    }

    private synchronized void endWriting() {
        if (writer == Thread.currentThread()) { // the next owner may already have begun
            writes = writes + 1;
            writer = null;
        }
    }

    /** Returns whether the calling thread holds the monitor. */
    public boolean isMine() {
        return monitor().isHeldByCurrentThread();
    }

    /**
     * Releases the monitor and waits for a signal or a timeout. A time of 0 means no timeout. Spurious wakeups are
     * possible.
     */
    public void await(long time, TimeUnit unit) throws InterruptedException {
        monitor().await(unit.toNanos(time));
    }

    /** Wakes one or all of the threads that are waiting for a signal. */
    public void signal(boolean all) {
        monitor().signal(all);
    }

    /**
     * Returns the value, which can be any object that can be sent with a task. After modifying the value in place, the
     * caller must set it again.
     */
    public @Nullable Object value() {
        return UnreadableSharedValue.require(stored(), "Run the same release in all processes");
    }

    /** Like {@link #value()}, but returns an {@link UnreadableSharedValue} if this process cannot read the value. */
    public @Nullable Object stored() {
        SharedMemory.read(this);
        return UnreadableSharedValue.retry(value);
    }

    /** Like {@link #stored}, but first waits until a local thread's changes have been published or discarded. */
    public @Nullable Object settled() {
        int before = writes;
        Object read = stored();
        return writer == null && writes == before ? read : underMonitor(this::stored);
    }

    /**
     * Returns the locally cached value, which may be stale. Any thread may call this method without holding the
     * monitor.
     */
    public @Nullable Object known() {
        return value;
    }

    /** Sets the value. */
    public void value(@Nullable Object now) {
        beforeChange();
        recordWaiters(now);
    }

    /** Sets the value without loading the previous one. The caller holds the monitor of the cell that refers to this one. */
    void overwrite(@Nullable Object now) {
        beforeChange();
        SharedMemory.writes(this, VALUE);
        value = now;
        wrote(VALUE);
    }

    /** Sets the value to one that differs only in its waiting threads, which is no {@linkplain TaskGuard change} of shared state. */
    public void recordWaiters(@Nullable Object now) {
        SharedMemory.read(this);
        value = now;
        wrote(VALUE);
    }

    /** Returns the number, which is initially 0. */
    public long number() {
        SharedMemory.read(this);
        return number;
    }

    /** Sets the number. */
    public void number(long now) {
        beforeChange();
        countWaiters(now);
    }

    /** Like {@link #recordWaiters}, for the number. */
    public void countWaiters(long now) {
        SharedMemory.read(this);
        number = now;
        wrote(NUMBER);
    }

    /** Reads the number as a volatile field is read. Enters the monitor only while a local thread changes the cell. */
    public long volatileNumber() {
        int before = beforeUnlockedRead();
        long read = number;
        return completeUnlockedRead(before) ? read : underMonitor(this::number);
    }

    /** Like {@link #volatileNumber}, for the result of {@link #stored}. */
    public @Nullable Object volatileValue() {
        int before = beforeUnlockedRead();
        Object read = value;
        return completeUnlockedRead(before) ? UnreadableSharedValue.retry(read) : underMonitor(this::stored);
    }

    /** Refreshes the cell, and returns the number of writes before that. */
    private int beforeUnlockedRead() {
        ObjectNode shared = node;
        if (shared != null && shared.published) {
            shared.heap.unlockedReads().beforeRead();
        }
        int before = writes;
        SharedMemory.read(this);
        return before;
    }

    /** Returns false if the field that was read may hold a change that is not published, or was discarded. */
    private boolean completeUnlockedRead(int writesBefore) {
        if (writer != null || writes != writesBefore) {
            return false;
        }
        completeRead();
        return true;
    }

    private <T extends @Nullable Object> T underMonitor(Supplier<T> read) {
        enter();
        try {
            return read.get();
        } finally {
            exit();
        }
    }

    private void beforeChange() {
        ObjectNode shared = node;
        if (shared != null) {
            shared.heap.beforeChange();
        }
        Monitor used = madeMonitor();
        if (used != null && used.isHeldByCurrentThread()) {
            beginWriting();
        }
    }

    private void wrote(int field) {
        SharedMemory.wrote(this, field);
        if (effect == Effect.NONE) {
            effect = Effect.CHANGE;
        }
    }

    /** Records that the calling thread gives up a lock or permit, or has finished a phase of its work. */
    public void endSection() {
        effect = Effect.END_OF_SECTION;
    }

    @Override
    Effect takeEffect() {
        Effect taken = effect;
        effect = Effect.NONE;
        return taken;
    }

    /** Completes a read that the thread has made without the monitor, so that it counts as an acquisition. */
    public void completeRead() {
        ObjectNode shared = node;
        if (shared != null) {
            shared.heap.acquireOthersIfChanged(shared);
        }
    }

    /**
     * Returns this process's claim. The result is 0 if the claim was lost because the process was unreachable for too
     * long.
     */
    public long claim() {
        return claims().getOrDefault(process(), 0L);
    }

    /** Replaces this process's claim. The next process that gets the monitor sees the new claim. */
    public void claim(long much) {
        SharedMemory.read(this);
        CellClaims.set(this, much);
    }

    /** Returns the claim of each process by its ID. When a process with a claim exits, waiting threads are signalled. */
    public Map<Long, Long> claims() {
        SharedMemory.read(this);
        return CellClaims.all(this);
    }

    /** Returns the ID of this process in the map returned by {@link #claims}. */
    public long process() {
        if (process == 0) {
            ObjectNode shared = node;
            process = shared == null ? ThreadLocalRandom.current().nextLong() | 1 : shared.heap.process();
        }
        return process;
    }

    /**
     * Returns process-local state attached to this cell, creating it on first use. The state lives as long as the local
     * copy of the cell.
     */
    public synchronized <T> T own(Class<T> type, Supplier<T> first) {
        Object present = own;
        if (present == null) {
            present = first.get();
            own = present;
        }
        return type.cast(present);
    }

    /** Returns whether this copy of the cell belongs to a task in a sandbox process, rather than to a program. */
    public boolean isInTask() {
        ObjectNode shared = node;
        return shared != null && shared.heap.port().isOfTask();
    }

    /**
     * Registers an action for the orderly end of the task or program that uses this copy of the cell. The action must
     * refer to this copy and so keep it in memory, because a later copy would not have its {@linkplain #own state}.
     */
    public void atEnd(EndAction action) {
        endAction = action;
        ObjectNode shared = node;
        if (shared != null) {
            onShared(shared.heap);
        }
    }

    @Override
    void onShared(LocalHeap heap) {
        EndAction action = endAction;
        if (action != null) {
            heap.endActions.add(action);
        }
    }

    /**
     * Watches a value that the program has got from, or stored in, the collection whose root is this cell. If the
     * program modifies the value without storing it again, it gets a warning.
     *
     * @param key identifies the value's place in the collection
     * @param isStored tests whether the local copy of the collection still refers to the value
     */
    public void watch(Object key, @Nullable Object element, BooleanSupplier isStored) {
        ObjectNode shared = node;
        if (shared != null
                && element != null
                && !(element instanceof UnreadableSharedValue)
                && (element.getClass().isArray() || !SlotCodec.hasFixedEncoding(element))) {
            own(ValueWatcher.class, () -> {
                        shared.heap.endActions.add(this::checkValues);
                        return new ValueWatcher(shared.heap);
                    })
                    .watch(key, element, isStored);
        }
    }

    private void checkValues(Consumer<String> warnings) {
        if (own instanceof ValueWatcher watcher) {
            watcher.checkAll(warnings);
        }
    }

    /** Stops watching the value in a place, because this process has replaced or removed it. */
    public void unwatch(Object key) {
        if (own instanceof ValueWatcher watcher) {
            watcher.unwatch(key);
        }
    }

    @Override
    void onCaptured(HeapPort port) {
        if (own instanceof ValueWatcher watcher && !port.isOfTask()) {
            watcher.checkLatest(difference -> {
                throw new IllegalArgumentException("This program " + difference);
            });
        }
    }

    /**
     * Makes all changes that other processes have published in this heap visible, including changes made outside
     * monitors.
     */
    public void acquire() {
        ObjectNode shared = node;
        if (shared != null) {
            shared.heap.acquire();
        }
    }

    /** Returns the exception to throw when this process finds that it has lost its claim. */
    public RuntimeException lost(String message) {
        var failure = new HeapFailure(HeapFailure.Reason.LOST, message, null);
        ObjectNode shared = node;
        return shared == null ? failure : shared.heap.port().lost(failure);
    }

    @Override
    public @Nullable Object sharedField(int field) {
        return field == VALUE ? value : (Object) number;
    }

    @Override
    public void sharedField(int field, @Nullable Object now) {
        if (field == VALUE) {
            value = now;
        } else if (now instanceof Long boxed) {
            number = boxed;
        }
    }

    @Override
    public String sharedFields() {
        return NAME + ".value Ljava/lang/Object;\n" + NAME + ".number J";
    }
}
