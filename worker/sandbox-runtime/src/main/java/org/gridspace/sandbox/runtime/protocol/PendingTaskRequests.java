package org.gridspace.sandbox.runtime.protocol;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the requests of one task that are waiting for a reply, and limits their number in each
 * {@linkplain RequestCategory category}. Thread-safe.
 */
public final class PendingTaskRequests {
    private final Map<Long, PendingRequest> open = new HashMap<>(); // Guarded by this, as are the fields below.
    private final int[] pendingCounts = new int[RequestCategory.values().length];
    private boolean finished;

    private static final class PendingRequest {
        private final RequestCategory category;
        private byte @Nullable [] answer;

        PendingRequest(RequestCategory category) {
            this.category = category;
        }
    }

    /** Creates an instance with no pending requests. */
    public PendingTaskRequests() {}

    /**
     * Registers a request unless it is already registered, blocking while its category is full.
     *
     * @return false if the task has finished
     * @throws InterruptedException if the thread was interrupted; the request is then not registered
     */
    public synchronized boolean reserve(long number, RequestCategory category) throws InterruptedException {
        while (!finished && !tryReserve(number, category)) {
            wait();
        }
        return !finished;
    }

    /**
     * Registers a request if its category is not full. Returns true if the request is now registered or the task has
     * finished.
     */
    public synchronized boolean tryReserve(long number, RequestCategory category) {
        if (finished || open.containsKey(number)) {
            return true;
        }
        boolean free = pendingCounts[category.ordinal()] < category.maxPending();
        if (free) {
            pendingCounts[category.ordinal()]++;
            open.put(number, new PendingRequest(category));
        }
        return free;
    }

    /** See {@link TaskRequestChannel#await}. */
    public synchronized byte @Nullable [] await(long number) throws InterruptedException {
        PendingRequest request = open.get(number);
        while (!finished && request != null && request.answer == null) {
            wait();
        }
        if (request == null || open.remove(number) == null) {
            return null;
        }
        pendingCounts[request.category.ordinal()]--;
        notifyAll();
        return request.answer;
    }

    /** Delivers a reply, or drops it if the request is not pending. */
    public synchronized void deliverReply(long number, byte[] frame) {
        PendingRequest request = open.get(number);
        if (request != null) {
            request.answer = frame;
            notifyAll();
        }
    }

    /** Marks the task as finished and wakes up all waiting threads. */
    public synchronized void end() {
        finished = true;
        open.clear();
        notifyAll();
    }

    /** Returns whether the task has finished. */
    public synchronized boolean isFinished() {
        return finished;
    }
}
