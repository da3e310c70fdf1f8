package org.gridspace.task.heap;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.DaemonThreads;

/**
 * Releases the monitors of shared objects that this process has kept although other processes are waiting for them. A
 * monitor is returned to the space once local threads stop entering it. Thread-safe.
 */
final class MonitorReleaser implements Runnable {
    private static final long IDLE_SECONDS = 10;

    private final BlockingQueue<Monitor> retained = new LinkedBlockingQueue<>();
    private boolean running; // guarded by this

    /** Schedules a monitor to be returned when its retention time expires. */
    synchronized void add(Monitor monitor) {
        retained.add(monitor);
        if (!running) {
            DaemonThreads.start("gridspace-monitors", this);
            running = true;
        }
    }

    private synchronized boolean stopIfIdle() {
        running = !retained.isEmpty();
        return !running;
    }

    @Override
    public void run() {
        while (true) {
            try {
                Monitor next = retained.poll(IDLE_SECONDS, TimeUnit.SECONDS);
                if (next != null) {
                    TimeUnit.NANOSECONDS.sleep(next.idleNanos());
                    next.reconsider();
                } else if (stopIfIdle()) {
                    return;
                }
            } catch (HeapFailure e) {
                continue; // the monitor is released when the session ends
            } catch (InterruptedException e) {
                continue; // nothing is expected to interrupt this thread
            }
        }
    }
}
