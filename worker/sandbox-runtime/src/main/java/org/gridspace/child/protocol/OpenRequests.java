package org.gridspace.child.protocol;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One task's requests without an answer, as many as there are {@linkplain Place places}, until the task is over. Thread-safe. */
public final class OpenRequests {
    private final Map<Long, Open> open = new HashMap<>(); // guarded by this, as all below
    private final int[] taken = new int[Place.values().length];
    private boolean over;

    private static final class Open {
        private final Place place;
        private byte @Nullable [] answer;

        Open(Place place) {
            this.place = place;
        }
    }

    /** None so far. */
    public OpenRequests() {}

    /**
     * Waits for a place for a further one, unless it has one.
     *
     * @return false if the task is over
     * @throws InterruptedException if the thread was interrupted; then it has no place
     */
    public synchronized boolean enter(long number, Place place) throws InterruptedException {
        while (!over && !tryEnter(number, place)) {
            wait();
        }
        return !over;
    }

    /** Takes a place for a further one if there is one, or if it has one already; true also if the task is over. */
    public synchronized boolean tryEnter(long number, Place place) {
        if (over || open.containsKey(number)) {
            return true;
        }
        boolean free = taken[place.ordinal()] < place.most();
        if (free) {
            taken[place.ordinal()]++;
            open.put(number, new Open(place));
        }
        return free;
    }

    /** As {@link AskPort#await}. */
    public synchronized byte @Nullable [] await(long number) throws InterruptedException {
        Open request = open.get(number);
        while (!over && request != null && request.answer == null) {
            wait();
        }
        if (request == null || open.remove(number) == null) {
            return null;
        }
        taken[request.place.ordinal()]--;
        notifyAll();
        return request.answer;
    }

    /** Hands an answer over; one that nobody waits for is dropped. */
    public synchronized void answered(long number, byte[] frame) {
        Open request = open.get(number);
        if (request != null) {
            request.answer = frame;
            notifyAll();
        }
    }

    /** The task is over: nobody waits any more. */
    public synchronized void end() {
        over = true;
        open.clear();
        notifyAll();
    }

    /** Whether the task is over. */
    public synchronized boolean isOver() {
        return over;
    }
}
