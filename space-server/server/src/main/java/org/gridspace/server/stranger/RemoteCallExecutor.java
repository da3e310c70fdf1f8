package org.gridspace.server.stranger;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.gridspace.common.DaemonThreads;

/**
 * Runs calls to untrusted remote services on a bounded thread pool. Only a few calls per service run concurrently, so
 * an unresponsive service cannot delay calls to other services for long. Each call has a deadline, after which its
 * thread is interrupted. Thread-safe.
 */
public final class RemoteCallExecutor implements AutoCloseable {
    private static final Logger LOG = System.getLogger(RemoteCallExecutor.class.getName());
    private static final int THREADS = 16;
    private static final int MAX_CALLS_PER_TARGET = 4;
    private static final long IDLE_SECONDS = 30;
    /** Maximum duration of a call, in milliseconds. */
    public static final long DEADLINE_MILLIS = 15_000;

    private final ThreadPoolExecutor threads;
    private final ScheduledThreadPoolExecutor clock;
    private final Map<Object, TargetQueue> lanes = new HashMap<>();

    /** The queued and running calls for one remote service. */
    private static final class TargetQueue {
        private final Deque<RemoteCall> waiting = new ArrayDeque<>();
        private int running;
    }

    /** A call and the action to run if it times out. */
    private record RemoteCall(Runnable work, Runnable onTimeout) {}

    /** Creates an executor that starts threads on demand. {@code purpose} becomes part of the thread names. */
    public RemoteCallExecutor(String purpose) {
        threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                DaemonThreads.numbered("gridspace-" + purpose));
        threads.allowCoreThreadTimeOut(true);
        clock = new ScheduledThreadPoolExecutor(1, DaemonThreads.named("gridspace-" + purpose + "-clock"));
        clock.setRemoveOnCancelPolicy(true);
        clock.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        clock.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        clock.allowCoreThreadTimeOut(true);
    }

    /**
     * Runs a call as soon as possible.
     *
     * @param target a key that identifies the remote service
     * @param work the call
     * @param onTimeout runs if the call has not finished by its deadline; the call may still be running then
     */
    public void run(Object target, Runnable work, Runnable onTimeout) {
        var call = new RemoteCall(work, onTimeout);
        synchronized (lanes) {
            TargetQueue lane = lanes.computeIfAbsent(target, key -> new TargetQueue());
            if (lane.running >= MAX_CALLS_PER_TARGET) {
                lane.waiting.add(call);
                return;
            }
            lane.running++;
        }
        start(target, call);
    }

    /** Runs a task after the given number of milliseconds. The task must not block. */
    public void schedule(long millis, Runnable work) {
        try {
            clock.schedule(() -> guarded(work), millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "not scheduling a remote call because the space is closing");
        }
    }

    private void start(Object target, RemoteCall call) {
        try {
            threads.execute(() -> {
                try {
                    runWithDeadline(call);
                } finally {
                    next(target);
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "skipping a remote call because the space is closing");
        }
    }

    private void runWithDeadline(RemoteCall call) {
        var worker = new AtomicReference<>(Thread.currentThread());
        var watch = clock.schedule(
                () -> {
                    synchronized (worker) {
                        Thread late = worker.get();
                        if (late != null) {
                            late.interrupt();
                            guarded(call.onTimeout);
                        }
                    }
                },
                DEADLINE_MILLIS,
                TimeUnit.MILLISECONDS);
        try {
            guarded(call.work);
        } finally {
            watch.cancel(false);
            synchronized (worker) {
                worker.set(null);
                Thread.interrupted();
            }
        }
    }

    private static void guarded(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | LinkageError e) {
            LOG.log(
                    Level.ERROR,
                    "the space's call to a transaction manager, transaction participant or event listener failed unexpectedly",
                    e);
        }
    }

    private void next(Object target) {
        RemoteCall call;
        synchronized (lanes) {
            TargetQueue lane = lanes.get(target);
            if (lane == null) {
                return;
            }
            call = lane.waiting.poll();
            if (call == null && --lane.running == 0) {
                lanes.remove(target);
            }
        }
        if (call != null) {
            start(target, call);
        }
    }

    @Override
    public void close() {
        clock.shutdownNow();
        threads.shutdownNow();
    }
}
