package org.gridspace.worker.sandbox;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;

/**
 * An unanswered request to a sandbox process. The {@link Watchdog} enforces the request's time limits. Created by the
 * thread that waits for the reply. Fields that are not final, volatile or atomic are confined to the watchdog thread.
 */
final class SandboxCall {
    /** The watchdog's ticks extend this interval to at most 50 ms. */
    private static final long CPU_CHECK_NANOS = 30_000_000;

    private static final long FIRST_BATCH_CPU_CHECK_NANOS = 200_000_000;
    /** The time that a cancelled batch of a mapping gets to finish its current element. */
    private static final long CANCEL_GRACE_NANOS = 3_000_000_000L;

    private static final long STACK_NANOS = 250_000_000;
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

    private final Thread caller = Thread.currentThread();
    private final long startNanos;
    private final long longestNanos;
    private final Supplier<ExitReason> timeoutReason;
    private final boolean task;
    private final AtomicBoolean over = new AtomicBoolean();
    private volatile long deadlineNanos;
    private volatile boolean sent;
    private volatile boolean isCancelled;
    private volatile boolean awaitsStack;
    private long cpuNanosAtStart = -1;
    private long nextCpuCheckNanos;

    private SandboxCall(Duration before, Duration longest, Supplier<ExitReason> timeoutReason, boolean task) {
        this.startNanos = System.nanoTime() - before.toNanos();
        this.nextCpuCheckNanos = startNanos + CPU_CHECK_NANOS;
        this.longestNanos = longest.toNanos();
        this.deadlineNanos = startNanos + longestNanos;
        this.timeoutReason = timeoutReason;
        this.task = task;
    }

    /**
     * Creates a call to the sandbox runtime.
     *
     * @param longest the timeout after which the process is killed
     * @param otherwise the reason to report on timeout, worded to follow "the sandbox process"
     */
    static SandboxCall request(Duration longest, String otherwise) {
        var timeoutReason = new ExitReason(otherwise + " within " + longest.toSeconds() + " s");
        return new SandboxCall(Duration.ZERO, longest, () -> timeoutReason, false);
    }

    /**
     * Creates a call that runs a task or loads its code, subject to the limits of the policy.
     *
     * @param before the part of the task's wall time that has already elapsed
     */
    static SandboxCall task(SandboxProfile profile, Duration before) {
        return new SandboxCall(before, profile.wallTime(), () -> wallTimeExceeded(profile), true);
    }

    private static ExitReason wallTimeExceeded(SandboxProfile profile) {
        String limit = Resource.WALL_TIME.format(profile.limit(Resource.WALL_TIME));
        return ExitReason.measured(Resource.WALL_TIME, "its task took longer than " + limit);
    }

    /** Creates a call that runs a batch. Its CPU time is not read unless the call lasts longer than a batch may. */
    static SandboxCall batch(SandboxProfile profile, Duration before) {
        SandboxCall call = task(profile, before);
        call.nextCpuCheckNanos = call.startNanos + FIRST_BATCH_CPU_CHECK_NANOS;
        return call;
    }

    /** Records that the next task of a batch has started. Each task gets the full wall time. */
    void startNextTask(long nowNanos) {
        if (!awaitsStack) {
            deadlineNanos = nowNanos + longestNanos;
        }
    }

    /** Shortens the remaining wall time of a cancelled task to a grace period. */
    void cancel() {
        isCancelled = true;
        long graceEndNanos = System.nanoTime() + CANCEL_GRACE_NANOS;
        if (!isOverdue(graceEndNanos)) {
            deadlineNanos = graceEndNanos;
        }
    }

    /** Returns whether the request or the current task has used up its wall time. */
    boolean isOverdue(long nowNanos) {
        return nowNanos - deadlineNanos >= 0;
    }

    /** Records that the request has been written. */
    void sent() {
        sent = true;
    }

    /** Returns whether this call is a task that has been sent completely. */
    boolean isRunning() {
        return task && sent;
    }

    /** Returns the start time as a {@link System#nanoTime} value. */
    long startNanos() {
        return startNanos;
    }

    /** Returns the time since the call started. */
    Duration age() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Marks the call as completed. Returns false if the watchdog has already decided to kill the process. */
    boolean end() {
        return over.compareAndSet(false, true);
    }

    /**
     * Kills the process if the call has exceeded a time limit or its caller was interrupted. Called by the watchdog.
     */
    void check(
            long nowNanos, SandboxProfile profile, CpuTimeReader cpuTime, ExitState exitState, Runnable askForStack) {
        if (awaitsStack) {
            if (isOverdue(nowNanos)) {
                exitState.kill(ExitReason.CLOSED); // the first reason stays
            }
        } else if (caller.isInterrupted()) {
            kill(exitState, ExitReason.INTERRUPTED);
        } else if (isOverdue(nowNanos)) {
            killAtLimit(exitState, timeoutReason.get(), askForStack);
        } else if (task && nowNanos - nextCpuCheckNanos >= 0) {
            checkCpuTime(nowNanos, profile.limit(Resource.CPU_TIME), cpuTime.nanos(), exitState, askForStack);
        }
    }

    /**
     * Checks the CPU time. Each check costs about 100 µs, so after an initial baseline reading, the next check is
     * deferred until all cores together could have reached the limit.
     */
    private void checkCpuTime(
            long nowNanos, long limitMillis, long usedNanos, ExitState exitState, Runnable askForStack) {
        if (cpuNanosAtStart < 0) {
            cpuNanosAtStart = usedNanos;
            long soonest = TimeUnit.MILLISECONDS.toNanos(limitMillis) / PROCESSORS;
            nextCpuCheckNanos = nowNanos + Math.max(soonest, CPU_CHECK_NANOS);
            return;
        }
        nextCpuCheckNanos = nowNanos + CPU_CHECK_NANOS;
        if (usedNanos - cpuNanosAtStart > TimeUnit.MILLISECONDS.toNanos(limitMillis)) {
            String reason = "its task used more than " + Resource.CPU_TIME.format(limitMillis) + " of CPU time";
            killAtLimit(exitState, ExitReason.measured(Resource.CPU_TIME, reason), askForStack);
        }
    }

    /** A task first gets a moment to report where it is. */
    private void killAtLimit(ExitState exitState, ExitReason reason, Runnable askForStack) {
        if (!isRunning() || isCancelled) {
            kill(exitState, reason);
        } else if (end()) {
            exitState.ending(reason);
            deadlineNanos = System.nanoTime() + STACK_NANOS;
            awaitsStack = true;
            askForStack.run();
        }
    }

    /** Returns whether the task has exceeded a limit, and is killed as soon as its stack has arrived. */
    boolean awaitsStack() {
        return awaitsStack;
    }

    private void kill(ExitState exitState, ExitReason reason) {
        if (end()) {
            exitState.kill(reason);
        }
    }
}
