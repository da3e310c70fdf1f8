package org.gridspace.task.heap;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.common.Backoff;
import org.gridspace.common.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * Publishes pending changes of shared objects on a background thread. These are changes that a thread made outside any
 * monitor and has not published itself, such as setting a flag. The background thread is parked while there are no such
 * changes. Thread-safe.
 */
final class BackgroundFlusher implements Runnable {
    private static final Backoff DELAY_NANOS =
            new Backoff(TimeUnit.MILLISECONDS.toNanos(10), TimeUnit.SECONDS.toNanos(1));

    private final LocalHeap heap;
    private volatile boolean awake;
    private @Nullable Thread thread; // guarded by this, as is the next field
    private boolean stopped;

    BackgroundFlusher(LocalHeap heap) {
        this.heap = heap;
    }

    /** Called when a thread has written a shared field while holding no monitor. */
    void onWrite() {
        if (!awake) {
            awake = true;
            boolean started = false;
            try {
                start();
                started = true;
            } finally {
                if (!started) {
                    awake = false; // the next write tries again
                }
            }
        }
    }

    private synchronized void start() {
        if (stopped) {
            return;
        } else if (thread == null) {
            thread = DaemonThreads.start("gridspace-flags", this);
        } else {
            LockSupport.unpark(thread);
        }
    }

    synchronized void stop() {
        stopped = true;
        LockSupport.unpark(thread);
    }

    private synchronized boolean isStopped() {
        return stopped;
    }

    @Override
    @SuppressWarnings("checkstyle:IllegalCatch")
    public void run() {
        long pause = DELAY_NANOS.first();
        while (!isStopped()) {
            LockSupport.parkNanos(this, pause);
            long before = heap.epoch();
            if (!heap.threads().hasWritesOutsideMonitors()) {
                awake = false;
                if (!heap.threads().hasWritesOutsideMonitors() && !isStopped()) {
                    LockSupport.park(this);
                }
                pause = DELAY_NANOS.first();
                continue;
            }
            try {
                heap.release(java.util.List.of());
            } catch (RuntimeException e) { // rejected by the space, or a value is not serializable
                pause = DELAY_NANOS.longest(); // a thread that needs the write published gets the error itself
            }
            pause = heap.epoch() == before ? DELAY_NANOS.after(pause) : DELAY_NANOS.first();
        }
    }
}
