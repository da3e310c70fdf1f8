package org.gridspace.task.heap;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.common.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * Ends the waits of local threads in one heap when their job has lost a task that they may be waiting for. A master
 * learns that from the task's outcome. A task asks the space once a second for as long as it waits. Thread-safe.
 */
final class SharedWaits {
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LocalHeap heap;
    private final Set<Thread> waiting = new HashSet<>(); // guarded by this, as are the fields below
    private final Set<Thread> interrupted = new HashSet<>();
    private @Nullable String lostPartner;
    private @Nullable Thread poller;
    private boolean hasWaited;

    SharedWaits(LocalHeap heap) {
        this.heap = heap;
    }

    /** Called before a thread waits for a signal, after which it must call {@link #end}. */
    synchronized void begin() {
        onPoll();
        waiting.add(Thread.currentThread());
    }

    /** Called when a thread is about to wait, or to poll again. Throws if a partner is lost. */
    synchronized void onPoll() {
        requirePartners();
        hasWaited = true;
        if (poller == null && heap.port().isOfTask() && !heap.watcher().isOver()) {
            poller = DaemonThreads.start("gridspace-partners", this::poll);
        }
    }

    /** Returns the exception to throw if the wait was ended because a partner is lost, and otherwise null. */
    synchronized @Nullable HeapFailure end() {
        waiting.remove(Thread.currentThread());
        if (!interrupted.remove(Thread.currentThread())) {
            return null;
        }
        Thread.interrupted();
        return failure();
    }

    private void requirePartners() {
        if (lostPartner != null) {
            throw failure();
        }
    }

    private HeapFailure failure() {
        return new HeapFailure(
                HeapFailure.Reason.PARTNER_LOST,
                "this wait might never end, because " + (lostPartner == null ? "a task was lost" : lostPartner),
                null);
    }

    /** Makes all present and later waits throw. With null, later waits are allowed again. */
    synchronized void setLostPartner(@Nullable String why) {
        lostPartner = why;
        if (why != null) {
            interrupted.addAll(waiting);
            waiting.forEach(Thread::interrupt);
        }
    }

    synchronized void stop() {
        LockSupport.unpark(poller);
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // the waiting threads get their own errors
    private void poll() {
        while (awaitNextPoll()) {
            try {
                TaskGuard guard = heap.port().guard();
                setLostPartner(guard == null ? null : guard.lostPartner());
            } catch (RuntimeException e) {
                continue;
            }
        }
    }

    private boolean awaitNextPoll() {
        if (!heap.watcher().isOver()) {
            LockSupport.parkNanos(this, POLL_NANOS);
        }
        return isPollDue();
    }

    private synchronized boolean isPollDue() {
        boolean isDue = (hasWaited || !waiting.isEmpty())
                && lostPartner == null
                && !heap.watcher().isOver();
        hasWaited = false;
        if (!isDue) {
            poller = null;
        }
        return isDue;
    }
}
