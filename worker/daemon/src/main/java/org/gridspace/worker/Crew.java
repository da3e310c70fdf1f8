package org.gridspace.worker;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The threads that run a worker's tasks. More come when tasks wait and others take their place, and stay for the next time. Thread-safe. */
final class Crew {
    private final Runnable slot;
    private final List<Thread> threads = new ArrayList<>(); // guarded by this
    private boolean over; // guarded by this

    /** @param slot what each of them does until it is interrupted */
    Crew(Runnable slot) {
        this.slot = slot;
    }

    /** Sees to it that there are so many. */
    synchronized void atLeast(int count) {
        while (!over && threads.size() < count) {
            var thread = new Thread(slot, "gridspace-slot-" + threads.size());
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
    }

    private synchronized List<Thread> last() {
        over = true;
        return List.copyOf(threads);
    }

    /** Interrupts them, and waits for their end. */
    void end(long millis) {
        List<Thread> ending = last();
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        ending.forEach(Thread::interrupt);
        try {
            for (Thread thread : ending) {
                thread.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime())));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
