package org.gridspace.client.consumer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides how many entries a consumer claims ahead of its handlers, and when those that have not started go back. Entries that wait
 * in a consumer defeat priorities, and are kept from other consumers. So the window holds only as many as the consumer finishes
 * while further ones are on their way, and none if the handlers are slow.
 * Guarded by the monitor of the {@link ConsumerMachine}.
 */
public final class ClaimWindow {
    private static final int MAX_ENTRIES = 2_048;
    private static final long MAX_BYTES = 16 << 20;
    private static final int MAX_GROWTH = 4;
    private static final int SMOOTHING = 8;

    /** The place of the handlers, which decides how long an entry takes to reach one. */
    public enum Route {
        /** On threads of the program. One round trip refills the window, which is asked for when half of it is missing. */
        THREADS(3, 0, 0),
        /** On workers. The task and its result pass through the space too. */
        WORKERS(12, 50, 1);

        private final int trips;
        private final long transitNanos;
        private final int firstSize;

        Route(int trips, long transitMillis, int firstSize) {
            this.trips = trips;
            this.transitNanos = TimeUnit.MILLISECONDS.toNanos(transitMillis);
            this.firstSize = firstSize;
        }
    }

    private final Route route;
    private final int limit;
    private final LongSupplier clock;
    private volatile int size;
    private volatile long tripNanos;
    private volatile boolean isTiming;

    /** A cycle lasts until as many entries have finished as the consumer holds at a time. */
    private long cycleStartNanos;

    private int finished;

    /** The size of the largest recent entry or result, which halves with each cycle. */
    private long largestBytes = 1;

    private long pauseNanos; // 0 unless the last request has found nothing
    private long emptyAtNanos;
    private boolean isPaused;

    public ClaimWindow(Route route, boolean isEnabled, LongSupplier clock) {
        this.route = route;
        this.limit = isEnabled ? MAX_ENTRIES : 0;
        this.clock = clock;
        this.size = Math.min(limit, route.firstSize);
        this.cycleStartNanos = clock.getAsLong();
    }

    public boolean isOnThreads() {
        return route == Route.THREADS;
    }

    /** Returns the number of entries that may wait for a handler. */
    public int size() {
        return size;
    }

    /** Returns whether it is worth sending a request that only claims ahead. A pause ends only when an entry finishes. */
    public boolean mayAsk() {
        return !isPaused;
    }

    /** Records that a request has found entries, the largest of which has the given size. */
    public void onClaimed(long bytes) {
        pauseNanos = 0;
        fit(bytes);
    }

    /** Records that a request has found nothing. */
    public void onEmpty() {
        pauseNanos = ConsumerTimes.EMPTY_PAUSE_NANOS.after(pauseNanos);
        emptyAtNanos = clock.getAsLong();
        isPaused = true;
    }

    /**
     * Records that a handler has finished.
     *
     * @param slots the number of handlers that can run at once
     * @param reply completes when the space has answered the request that ends the claim
     */
    public void onFinished(int slots, long resultBytes, CompletableFuture<?> reply) {
        long now = clock.getAsLong();
        if (!isTiming) {
            isTiming = true;
            reply.whenComplete((done, problem) -> {
                long excessNanos = clock.getAsLong() - now - tripNanos;
                tripNanos += Math.min(ConsumerTimes.MAX_TRIP_EXCESS_NANOS, excessNanos) / SMOOTHING;
                isTiming = false;
            });
        }
        count(slots, resultBytes, now);
    }

    private void count(int slots, long resultBytes, long nowNanos) {
        long elapsedNanos = Math.max(1, nowNanos - cycleStartNanos);
        if (++finished >= slots + size || elapsedNanos >= patienceNanos()) {
            long wanted = Math.min((long) MAX_GROWTH * finished, finished * horizonNanos() / elapsedNanos);
            resize(Math.min(wanted, MAX_BYTES / largestBytes), nowNanos);
            largestBytes -= largestBytes / 2;
        }
        fit(resultBytes);
        if (isPaused && nowNanos - emptyAtNanos >= pauseNanos) {
            isPaused = false;
        }
    }

    private void fit(long bytes) {
        if (bytes > largestBytes) {
            largestBytes = bytes;
            size = (int) Math.min(size, MAX_BYTES / bytes);
        }
    }

    private void resize(long entries, long nowNanos) {
        size = (int) Math.min(limit, entries);
        finished = 0;
        cycleStartNanos = nowNanos;
    }

    /** Returns the time for which the window is to keep the handlers busy. */
    private long horizonNanos() {
        return route.transitNanos + route.trips * tripNanos;
    }

    /** Returns the time after which an entry that has not started must go back. */
    public long patienceNanos() {
        return ConsumerTimes.TOLERANCE_NANOS + horizonNanos() * 3 / 2;
    }

    /** Records that entries go back unstarted. None is claimed ahead until the handlers are quick again. */
    public void onReturned() {
        resize(0, clock.getAsLong());
    }
}
