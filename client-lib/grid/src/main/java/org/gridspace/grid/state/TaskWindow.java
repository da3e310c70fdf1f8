package org.gridspace.grid.state;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.gridspace.common.Backoff;

/**
 * Limits the number of a job's unfinished tasks. This bounds the memory of a master that submits faster than the grid
 * works. The limit grows with the grid, whose slots are counted only while the job is at its limit. Thread-safe.
 */
public final class TaskWindow {
    /** The memory that the elements and results of a mapping may take while they wait. */
    public static final long MAX_MAPPING_BYTES = Runtime.getRuntime().maxMemory() / 8;

    /** The limit in a small grid. */
    public static final int MIN_TASKS = 10_000;

    /** Enough for two batches of tasks of 10 ms in each slot. */
    public static final int TASKS_PER_SLOT = 16;

    private static final int MAX_TASKS = 1 << 18;

    /**
     * Small tasks are not charged to the memory limit. Each takes up to 4 KiB, including its copies in a space of this
     * process, and together they get a quarter of the heap.
     */
    public static final int HEAP_BYTES_PER_TASK = 16 << 10;

    private static final Backoff PAUSE_SECONDS = new Backoff(2, 300);

    private final LongSupplier slots;
    private final Executor threads;
    private final AtomicBoolean isCounting = new AtomicBoolean();
    private volatile int size = MIN_TASKS;
    private volatile long countedSlots;
    private long pauseSeconds = PAUSE_SECONDS.first(); // confined to the count in progress

    /**
     * @param slots estimates the number of slots in the grid; may block
     * @param threads an executor for blocking work
     */
    public TaskWindow(LongSupplier slots, Executor threads) {
        this.slots = slots;
        this.threads = threads;
    }

    /** Returns a window that never grows. */
    public static TaskWindow fixed() {
        return new TaskWindow(() -> 0, task -> {});
    }

    /** Returns the grid's slots at the last count, or 0 before it. */
    long countedSlots() {
        return countedSlots;
    }

    int size() {
        return size;
    }

    /**
     * Counts the grid's slots in the background, unless that was done recently. The pauses grow while the grid does not.
     * Does not block.
     *
     * @param retry called after the count, and again when the next count is possible
     */
    void onFull(Runnable retry) {
        if (isCounting.compareAndSet(false, true)) {
            threads.execute(() -> count(retry));
        }
    }

    private void count(Runnable retry) {
        try {
            long most = Math.min(MAX_TASKS, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_TASK);
            long counted = slots.getAsLong();
            int wanted = (int) Math.min(most, TASKS_PER_SLOT * counted);
            pauseSeconds = PAUSE_SECONDS.after(counted > countedSlots + countedSlots / 4 ? 0 : pauseSeconds);
            countedSlots = counted;
            size = Math.max(size, wanted);
            retry.run();
        } finally {
            CompletableFuture.delayedExecutor(pauseSeconds, TimeUnit.SECONDS, Runnable::run)
                    .execute(() -> {
                        isCounting.set(false);
                        retry.run();
                    });
        }
    }
}
