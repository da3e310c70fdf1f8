package org.gridspace.worker.sandbox;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.common.DaemonThreads;

/**
 * Kills sandbox processes that exceed their time limits. Thread-safe.
 *
 * <p>Callers read the reply from their process directly, which avoids a thread hand-off but cannot be interrupted. The
 * watchdog thread therefore checks all calls in progress every 20 ms, and kills the process of any call that has
 * exceeded its wall time or CPU time, or whose caller was interrupted. While there are no calls it sleeps, apart from
 * occasional checks of processes whose tasks may have left threads running. Work that may block on a process runs on a
 * second thread.
 */
final class Watchdog implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Watchdog.class.getName());
    private static final long TICK_NANOS = 20_000_000;
    private static final int TICKS_BEFORE_IDLE = 50;

    private final Set<SandboxProcess> children = ConcurrentHashMap.newKeySet();
    private final Thread thread = DaemonThreads.create("gridspace-sandbox-watch", this::watch);
    private final ExecutorService pulse =
            Executors.newSingleThreadExecutor(DaemonThreads.named("gridspace-sandbox-pulse"));
    private long restNanos; // confined to the watchdog thread
    private volatile boolean isParked;
    private volatile boolean ending;
    private volatile boolean closed;

    Watchdog() {
        thread.start();
    }

    /** Starts monitoring a process. Kills the process if the sandbox is already closing. */
    void add(SandboxProcess sandboxProcess) {
        children.add(sandboxProcess);
        if (ending) {
            sandboxProcess.close();
        }
    }

    /** Stops monitoring a process. */
    void remove(SandboxProcess sandboxProcess) {
        children.remove(sandboxProcess);
    }

    /** Runs work that may block on the second thread. */
    void runOnHelperThread(Runnable work) {
        try {
            pulse.execute(work);
        } catch (RejectedExecutionException e) {
            LOG.log(Level.TRACE, "Not checking a sandbox process, because monitoring has been stopped");
        }
    }

    /** Kills all monitored processes, and any that are added later. */
    void closeChildren() {
        ending = true;
        for (SandboxProcess sandboxProcess : children) {
            sandboxProcess.close();
        }
    }

    /** Wakes the watchdog because a call has started. Cheap if the thread is already awake. */
    void wake() {
        if (isParked) {
            isParked = false;
            LockSupport.unpark(thread);
        }
    }

    private void watch() {
        int quiet = 0;
        while (!closed) {
            quiet = checkAll() ? 0 : quiet + 1;
            if (quiet < TICKS_BEFORE_IDLE) {
                LockSupport.parkNanos(this, TICK_NANOS);
            } else if (parkUntilNeeded()) {
                quiet = 0;
            }
        }
    }

    /**
     * Sleeps until a call starts or a periodic check is due, and returns whether a call started. The flag is set before
     * the last check, so that a concurrent call is either seen by that check or wakes the thread.
     */
    private boolean parkUntilNeeded() {
        isParked = true;
        boolean called = checkAll();
        if (!called && !closed) {
            LockSupport.parkNanos(this, restNanos);
            called = !isParked;
        }
        isParked = false;
        return called;
    }

    private boolean checkAll() {
        long now = System.nanoTime();
        boolean busy = false;
        restNanos = Long.MAX_VALUE;
        for (SandboxProcess sandboxProcess : children) {
            busy |= sandboxProcess.checkCall(now);
            restNanos = Math.min(restNanos, sandboxProcess.checkUsage(now));
        }
        return busy;
    }

    @Override
    public void close() {
        closed = true;
        pulse.shutdown();
        LockSupport.unpark(thread);
    }
}
