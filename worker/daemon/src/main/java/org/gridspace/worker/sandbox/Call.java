package org.gridspace.worker.sandbox;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;

/**
 * One request to a child in progress, for the watch to look at. Made by the thread that waits for the reply; what isn't
 * final or atomic is confined to the watch.
 */
final class Call {
    private static final long CPU_LOOK_NANOS = 50_000_000;
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

    private final Thread caller = Thread.currentThread();
    private final long startNanos;
    private final long deadlineNanos;
    private final Verdict tooLate;
    private final boolean task;
    private final AtomicBoolean over = new AtomicBoolean();
    private volatile boolean sent;
    private long cpuNanosAtStart = -1;
    private long nextCpuLookNanos;

    private Call(Duration before, Duration longest, Verdict tooLate, boolean task) {
        this.startNanos = System.nanoTime() - before.toNanos();
        this.nextCpuLookNanos = startNanos + CPU_LOOK_NANOS;
        this.deadlineNanos = startNanos + longest.toNanos();
        this.tooLate = tooLate;
        this.task = task;
    }

    /**
     * A request to the child's runtime.
     *
     * @param longest the time after which the child is killed
     * @param otherwise why it is killed then, to say after "the child"
     */
    static Call request(Duration longest, String otherwise) {
        var tooLate = new Verdict(otherwise + " within " + longest.toSeconds() + " s");
        return new Call(Duration.ZERO, longest, tooLate, false);
    }

    /**
     * A task, or the loading of its code, under its policy's limits.
     *
     * @param before how much of its wall time has passed already
     */
    static Call task(SandboxProfile profile, Duration before) {
        long wall = profile.limit(Resource.WALL_TIME);
        String reason = "its task took longer than " + Resource.WALL_TIME.shown(wall);
        return new Call(before, profile.wallTime(), Verdict.measured(Resource.WALL_TIME, reason), true);
    }

    /** The request has been written. */
    void sent() {
        sent = true;
    }

    /** Whether this is a task that its child has been given whole. */
    boolean isRunning() {
        return task && sent;
    }

    /** When it began, as {@link System#nanoTime} counts. */
    long startNanos() {
        return startNanos;
    }

    /** How long ago it began. */
    Duration age() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Marks it as answered; false if the watch was quicker and kills the child. */
    boolean end() {
        return over.compareAndSet(false, true);
    }

    /** Called by the watch: ends the child if this took too long, or too much. */
    void look(long nowNanos, SandboxProfile profile, ProcessorTime processorTime, Fate fate) {
        if (caller.isInterrupted()) {
            kill(fate, Verdict.INTERRUPTED);
        } else if (nowNanos - deadlineNanos >= 0) {
            kill(fate, tooLate);
        } else if (task && nowNanos - nextCpuLookNanos >= 0) {
            lookAtProcessorTime(nowNanos, profile.limit(Resource.CPU_TIME), processorTime.nanos(), fate);
        }
    }

    /**
     * Looks rarely, as each look costs the worker some 100 µs: once to know where the task started, and then not before
     * all processors together could have reached the limit.
     */
    private void lookAtProcessorTime(long nowNanos, long limitMillis, long usedNanos, Fate fate) {
        if (cpuNanosAtStart < 0) {
            cpuNanosAtStart = usedNanos;
            long soonest = TimeUnit.MILLISECONDS.toNanos(limitMillis) / PROCESSORS;
            nextCpuLookNanos = nowNanos + Math.max(soonest, CPU_LOOK_NANOS);
            return;
        }
        nextCpuLookNanos = nowNanos + CPU_LOOK_NANOS;
        if (usedNanos - cpuNanosAtStart > TimeUnit.MILLISECONDS.toNanos(limitMillis)) {
            String reason = "its task used more than " + Resource.CPU_TIME.shown(limitMillis) + " of processor time";
            kill(fate, Verdict.measured(Resource.CPU_TIME, reason));
        }
    }

    private void kill(Fate fate, Verdict reason) {
        if (end()) {
            fate.kill(reason);
        }
    }
}
