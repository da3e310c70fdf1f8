package org.gridspace.task.heap;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Gives monitors back that this process has kept for a while although others want them, should its threads no longer come for them. Thread-safe. */
final class Returner implements Runnable {
    private static final long IDLE_SECONDS = 10;

    private final BlockingQueue<Monitor> staying = new LinkedBlockingQueue<>();
    private boolean running; // guarded by this

    /** This one is to go back when its time is up. */
    synchronized void add(Monitor monitor) {
        staying.add(monitor);
        if (!running) {
            var thread = new Thread(this, "gridspace-monitors");
            thread.setDaemon(true);
            thread.start();
            running = true;
        }
    }

    private synchronized boolean isOver() {
        running = !staying.isEmpty();
        return !running;
    }

    @Override
    public void run() {
        while (true) {
            try {
                Monitor next = staying.poll(IDLE_SECONDS, TimeUnit.SECONDS);
                if (next != null) {
                    TimeUnit.NANOSECONDS.sleep(next.idleNanos());
                    next.reconsider();
                } else if (isOver()) {
                    return;
                }
            } catch (HeapFailure e) {
                continue; // it goes with the session
            } catch (InterruptedException e) {
                continue; // nobody has a reason to
            }
        }
    }
}
