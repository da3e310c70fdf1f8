package org.gridspace.task.heap;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.vocabulary.heap.HeapStep;

/**
 * Reduces the CPU use of a thread that polls shared objects in a loop. After spinning briefly, the thread waits for an
 * update from the space, which frees the core for the writers. It resumes polling as soon as anything changes. Confined
 * to its thread.
 */
final class SpinWaiter {
    /** Calls that are further apart than this are treated as different loops. */
    private static final long LOOP_GAP_NANOS = TimeUnit.MICROSECONDS.toNanos(20);
    /** The time for which a thread spins before it starts to wait for updates. */
    private static final long BUSY_SPIN_NANOS = TimeUnit.MICROSECONDS.toNanos(50);
    /** Timeout of each wait. It is short because writes by threads of the same process do not produce updates. */
    private static final long WAIT_MILLIS = 5;
    /**
     * Maximum number of waits per loop, after which the thread sleeps instead. Unrelated updates may arrive
     * continuously.
     */
    private static final int MAX_UPDATES = 50;

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final ThreadLocal<SpinWaiter> OWN = ThreadLocal.withInitial(SpinWaiter::new);

    private long sinceNanos;
    private long lastNanos;
    private int updates;

    private SpinWaiter() {}

    /** Called before the calling thread polls again. */
    static void onSpin() {
        OWN.get().next();
    }

    private void next() {
        long now = System.nanoTime();
        if (now - lastNanos > LOOP_GAP_NANOS) {
            sinceNanos = now;
            updates = 0;
        }
        if (now - sinceNanos < BUSY_SPIN_NANOS) {
            Thread.onSpinWait();
            lastNanos = now;
            return;
        }
        MemoryOrder.OF_PROCESS.onPoll();
        LocalHeap heap = SharedHeap.only();
        if (heap == null) {
            Thread.onSpinWait();
        } else if (++updates > MAX_UPDATES
                || heap.threads().hasOtherActiveThreads()
                || Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(this, PAUSE_NANOS);
        } else {
            await(heap);
        }
        lastNanos = System.nanoTime();
    }

    private static void await(LocalHeap heap) {
        try {
            heap.ask(new HeapStep.Watch(true, List.of(), WAIT_MILLIS), 0);
            heap.refresher().refreshArrays(LocalHeap.SMALL_ARRAY_LENGTH);
        } catch (HeapFailure e) { // a thread that reads the unavailable data gets the error
            LockSupport.parkNanos(heap, PAUSE_NANOS);
        }
    }
}
