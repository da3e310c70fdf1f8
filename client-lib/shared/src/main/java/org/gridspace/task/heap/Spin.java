package org.gridspace.task.heap;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.vocabulary.heap.HeapStep;

/**
 * A thread that looks at shared objects in a loop until others have changed them. After a moment it waits for news, and leaves the processor to those that are to write them; it goes on looking
 * as soon as anything has changed. Confined to its thread.
 */
final class Spin {
    /** Calls that are further apart belong to different loops. */
    private static final long APART_NANOS = TimeUnit.MICROSECONDS.toNanos(20);
    /** How long a thread only looks. */
    private static final long FIRST_NANOS = TimeUnit.MICROSECONDS.toNanos(50);
    /** How long it waits at a time: what other threads of its process write isn't news. */
    private static final long WAIT_MILLIS = 5;
    /** News that isn't what it waits for may come all the time. */
    private static final int MOST_NEWS = 50;

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final ThreadLocal<Spin> OWN = ThreadLocal.withInitial(Spin::new);

    private long sinceNanos;
    private long lastNanos;
    private int news;

    private Spin() {}

    /** The calling thread is about to look once more. */
    static void turn() {
        OWN.get().next();
    }

    private void next() {
        long now = System.nanoTime();
        if (now - lastNanos > APART_NANOS) {
            sinceNanos = now;
            news = 0;
        }
        if (now - sinceNanos < FIRST_NANOS) {
            Thread.onSpinWait();
            lastNanos = now;
            return;
        }
        Heap heap = SharedHeap.only();
        if (heap == null) {
            Thread.onSpinWait();
        } else if (++news > MOST_NEWS
                || heap.turns().isCrowded()
                || Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(this, PAUSE_NANOS);
        } else {
            await(heap);
        }
        lastNanos = System.nanoTime();
    }

    private static void await(Heap heap) {
        try {
            heap.ask(new HeapStep.Watch(true, List.of(), WAIT_MILLIS), 0);
            heap.fetching().refreshArrays(Heap.SMALL);
        } catch (HeapFailure e) { // whoever reads what can't be had is told
            LockSupport.parkNanos(heap, PAUSE_NANOS);
        }
    }
}
