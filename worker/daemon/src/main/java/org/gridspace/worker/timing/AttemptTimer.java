package org.gridspace.worker.timing;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskBatch;
import org.gridspace.job.TaskTiming;
import org.gridspace.job.TaskTiming.Outcome;
import org.gridspace.worker.sandbox.TaskRunner;
import org.jspecify.annotations.Nullable;

/**
 * Measures the phases of one attempt of a task or a batch. It records nothing unless {@link #begin} is called. The times
 * in its timings are those of {@link System#nanoTime}, in microseconds. Thread-safe.
 */
public final class AttemptTimer {
    /** Reading a process's usage takes some 100 µs, so it is done only for tasks that usually take this long. */
    private static final long MIN_MEASURED_MILLIS = 100;

    private final long takenNanos;

    @GuardedBy("this")
    private @Nullable JobTimingWriter writer;

    @GuardedBy("this")
    private int slot;

    @GuardedBy("this")
    private int task;

    @GuardedBy("this")
    private int tasks;

    @GuardedBy("this")
    private boolean isSubtask;

    @GuardedBy("this")
    private boolean isCold;

    @GuardedBy("this")
    private boolean hasSavedCheckpoint;

    @GuardedBy("this")
    private BooleanSupplier isStalled = () -> false;

    @GuardedBy("this")
    private long queuedMillis;

    @GuardedBy("this")
    private long startNanos;

    @GuardedBy("this")
    private Phase phase = Phase.PROCESS;

    @GuardedBy("this")
    private long phaseStartNanos;

    @GuardedBy("this")
    private long waitNanos;

    @GuardedBy("this")
    private long processNanos;

    @GuardedBy("this")
    private long codeNanos;

    @GuardedBy("this")
    private long runNanos;

    @GuardedBy("this")
    private long uploadNanos;

    @GuardedBy("this")
    private int openFetches;

    @GuardedBy("this")
    private long fetchStartNanos;

    @GuardedBy("this")
    private long inputNanos;

    @GuardedBy("this")
    private long reportedNanos;

    @GuardedBy("this")
    private long taskBytes;

    @GuardedBy("this")
    private long resultBytes;

    @GuardedBy("this")
    private @Nullable TaskRunner measured;

    @GuardedBy("this")
    private long cpuAtStartNanos;

    @GuardedBy("this")
    private @Nullable CompletableFuture<Ending> commit;

    /** The slot's current activity. */
    public enum Phase {
        PROCESS,
        RUN,
        UPLOAD,
        LEFT
    }

    /** The tasks of a batch that have returned a value. */
    public interface FinishedTasks {
        int valueCount();

        int valueBytes();

        /** Returns their run time as the worker has measured it. */
        long ranNanos();

        /** Returns their run time as the sandbox process has measured it. */
        long reportedNanos();
    }

    private record Ending(Outcome outcome, long nanos) {
        static Ending now(Outcome outcome, @Nullable Throwable commitFailure) {
            return new Ending(commitFailure == null ? outcome : Outcome.LOST, System.nanoTime());
        }
    }

    /** @param takenNanos when the worker leased the task */
    public AttemptTimer(long takenNanos) {
        this.takenNanos = takenNanos;
    }

    public long takenNanos() {
        return takenNanos;
    }

    /** Starts recording. {@code leased} is the entry that was taken, which may be a whole batch. */
    synchronized void begin(JobTimingWriter into, int slotNumber, QueuedTaskEntry leased, long nanos) {
        writer = into;
        slot = slotNumber;
        isSubtask = leased.subtask != null;
        task = Objects.requireNonNullElse(isSubtask ? leased.root : leased.number, 0);
        tasks = leased.count == null ? 1 : Math.max(1, Math.min(TaskBatch.MAX_TASKS, leased.count));
        queuedMillis = leased.queuedMillis == null ? TaskTiming.UNKNOWN : leased.queuedMillis;
        taskBytes = leased.task == null ? 0 : leased.task.length;
        startNanos = nanos;
        phaseStartNanos = nanos;
        waitNanos = nanos - takenNanos;
    }

    /** Records that the attempt has got a new sandbox process, for which code was fetched for the given time. */
    public synchronized void onNewProcess(long fetchNanos) {
        isCold = true;
        codeNanos = fetchNanos;
    }

    /** Starts measuring the runner's usage, if the job's tasks take long enough. Queries the operating system. */
    public void measure(TaskRunner runner, @Nullable Long usualMillis) {
        boolean isWorthwhile;
        synchronized (this) {
            isWorthwhile = writer != null && (isCold || usualMillis != null && usualMillis >= MIN_MEASURED_MILLIS);
        }
        if (isWorthwhile) {
            long nanos = runner.processorNanos();
            synchronized (this) {
                measured = runner;
                cpuAtStartNanos = nanos;
            }
        }
    }

    /** Sets the source of {@link TaskTiming#isStalled}, which must not block. */
    public synchronized void setStallCheck(BooleanSupplier check) {
        isStalled = check;
    }

    /** Records that a phase has begun at the given time. */
    public synchronized void enter(Phase next, long nanos) {
        long elapsed = Math.max(0, nanos - phaseStartNanos);
        processNanos += phase == Phase.PROCESS ? elapsed : 0;
        runNanos += phase == Phase.RUN ? elapsed : 0;
        uploadNanos += phase == Phase.UPLOAD ? elapsed : 0;
        phaseStartNanos += elapsed;
        phase = next;
    }

    /** Counts the time until a fetch completes, and returns its future. Fetches that overlap count once. */
    public <T> CompletableFuture<T> timeFetch(long sinceNanos, CompletableFuture<T> fetch) {
        synchronized (this) {
            fetchStartNanos = openFetches++ == 0 ? sinceNanos : fetchStartNanos;
        }
        return fetch.whenComplete((value, failure) -> endFetch());
    }

    private synchronized void endFetch() {
        inputNanos += --openFetches == 0 ? System.nanoTime() - fetchStartNanos : 0;
    }

    public synchronized void setResultBytes(long bytes) {
        resultBytes = bytes;
    }

    /** Sets the run time that the sandbox process has reported, or 0 if there is none. */
    public synchronized void setReportedNanos(long nanos) {
        reportedNanos = nanos;
    }

    public synchronized void onCheckpointSaved() {
        hasSavedCheckpoint = true;
    }

    /** Returns whether a result is no failure, because the task can continue from a checkpoint of this attempt. */
    public synchronized boolean isContinued(ResultEntry result) {
        return hasSavedCheckpoint && result.isAtTimeLimit();
    }

    /** Records the commit of a result, or of no result because the job is over. Only the first commit counts. */
    public synchronized void onCommit(@Nullable ResultEntry result, CompletableFuture<Void> committed) {
        if (writer != null && commit == null) {
            Outcome outcome =
                    result == null ? Outcome.CANCELLED : isContinued(result) ? Outcome.CONTINUED : outcomeOf(result);
            commit = committed.handle((done, failure) -> Ending.now(outcome, failure));
        }
    }

    private static Outcome outcomeOf(ResultEntry result) {
        return switch (ResultEntry.Kind.of(result.kind).orElse(ResultEntry.Kind.FAILED)) {
            case RETURNED, STORED -> Outcome.RETURNED;
            case THREW -> Outcome.THREW;
            case DIED -> Outcome.DIED;
            case CANCELLED -> Outcome.CANCELLED;
            case NOT_LOADABLE, FAILED, STORAGE_FAILED, REFUSED -> Outcome.FAILED;
        };
    }

    /**
     * Records the values with which a batch ends.
     *
     * @return the action to call when their commit has ended, with its failure if any
     */
    public synchronized Consumer<@Nullable Throwable> onEnd(FinishedTasks batch) {
        tasks = Math.max(1, batch.valueCount());
        reportedNanos = batch.reportedNanos();
        resultBytes = batch.valueBytes();
        var ending = new CompletableFuture<Ending>();
        commit = ending;
        return failure -> ending.complete(Ending.now(Outcome.RETURNED, failure));
    }

    /**
     * Records the finished tasks of a batch that is being split, and continues with the running task alone.
     *
     * @return the action to call when the commit of their values has ended, with its failure if any
     */
    public Consumer<@Nullable Throwable> onSplit(FinishedTasks batch) {
        JobTimingWriter into;
        TaskTiming finished;
        synchronized (this) {
            into = writer;
            if (into == null || phase == Phase.LEFT) {
                return failure -> {};
            }
            tasks = 1;
            if (batch.valueCount() == 0) {
                return failure -> {};
            }
            enter(phase, System.nanoTime());
            finished = detach(batch);
        }
        var ending = new CompletableFuture<Ending>();
        finish(into, finished, ending, System.nanoTime());
        return failure -> ending.complete(Ending.now(Outcome.RETURNED, failure));
    }

    /** Moves what belongs to the finished tasks of a batch out of this timer. */
    @GuardedBy("this")
    private TaskTiming detach(FinishedTasks batch) {
        long batchNanos = Math.min(runNanos, batch.ranNanos());
        var phases = phases(processNanos, 0, batchNanos, 0);
        var usage = usage(batch.reportedNanos(), TaskTiming.UNKNOWN, TaskTiming.UNKNOWN, batch.valueBytes());
        long endNanos = startNanos + processNanos + batchNanos;
        TaskTiming finished = timing(batch.valueCount(), Outcome.RETURNED, endNanos, phases, usage);
        task += batch.valueCount();
        startNanos = endNanos;
        runNanos -= batchNanos;
        waitNanos = 0;
        processNanos = 0;
        codeNanos = 0;
        taskBytes = 0;
        isCold = false;
        measured = null;
        return finished;
    }

    /** Records that the slot is free again. */
    public void leave() {
        JobTimingWriter into;
        int number;
        synchronized (this) {
            into = writer;
            number = slot;
            enter(Phase.LEFT, System.nanoTime());
        }
        if (into != null) {
            into.onLeft(this, number);
        }
    }

    /**
     * Passes on the timing as soon as the commit, if any, has been answered. Called after {@link #leave} and after the
     * commit has been sent, because it may query the operating system.
     *
     * @param uncommitted the outcome if nothing was committed
     */
    public void publish(Outcome uncommitted) {
        TaskRunner runner;
        synchronized (this) {
            runner = measured;
        }
        long cpuNanos = runner == null ? 0 : runner.processorNanos();
        long peakBytes = runner == null ? TaskTiming.UNKNOWN : runner.peakMemoryBytes();
        JobTimingWriter into;
        TaskTiming timing;
        CompletableFuture<Ending> ending;
        long leftNanos;
        synchronized (this) {
            into = writer;
            if (into == null) {
                return;
            }
            boolean isKnown = cpuNanos > 0 && cpuNanos >= cpuAtStartNanos; // a process that has ended reports nothing
            long cpuMicros = isKnown ? (cpuNanos - cpuAtStartNanos) / 1_000 : TaskTiming.UNKNOWN;
            leftNanos = phaseStartNanos;
            timing = snapshot(uncommitted, usage(reportedNanos, cpuMicros, peakBytes, resultBytes));
            ending = commit;
        }
        if (ending == null) {
            into.add(timing);
        } else {
            finish(into, timing, ending, leftNanos);
        }
    }

    private static void finish(
            JobTimingWriter into, TaskTiming timing, CompletableFuture<Ending> ending, long sentNanos) {
        into.expect(ending.thenAccept(end ->
                into.add(timing.committed(end.outcome, Math.max(0, end.nanos - sentNanos) / 1_000))));
    }

    /** Returns the timing so far, or null if the attempt has left its slot. */
    synchronized @Nullable TaskTiming running(long nowNanos) {
        if (phase == Phase.LEFT) {
            return null;
        }
        enter(phase, nowNanos);
        return snapshot(Outcome.RUNNING, usage(0, TaskTiming.UNKNOWN, TaskTiming.UNKNOWN, 0));
    }

    @GuardedBy("this")
    private TaskTiming snapshot(Outcome outcome, TaskTiming.Usage usage) {
        long open = openFetches > 0 ? Math.max(0, phaseStartNanos - fetchStartNanos) : 0;
        long input = Math.min(runNanos, inputNanos + open);
        return timing(
                tasks, outcome, phaseStartNanos, phases(processNanos, input, runNanos - input, uploadNanos), usage);
    }

    @GuardedBy("this")
    private TaskTiming.Phases phases(long process, long input, long run, long upload) {
        long code = Math.min(process, codeNanos);
        return new TaskTiming.Phases(
                waitNanos / 1_000,
                (process - code) / 1_000,
                code / 1_000,
                input / 1_000,
                run / 1_000,
                upload / 1_000,
                0);
    }

    @GuardedBy("this")
    private TaskTiming.Usage usage(long reported, long cpuMicros, long peakBytes, long results) {
        return new TaskTiming.Usage(
                reported > 0 ? reported / 1_000 : TaskTiming.UNKNOWN, cpuMicros, peakBytes, taskBytes, results);
    }

    @GuardedBy("this")
    private TaskTiming timing(
            int count, Outcome outcome, long endNanos, TaskTiming.Phases phases, TaskTiming.Usage usage) {
        return new TaskTiming(
                slot,
                task,
                count,
                0,
                isSubtask,
                isCold,
                outcome == Outcome.RUNNING && isStalled.getAsBoolean(),
                outcome,
                queuedMillis,
                startNanos / 1_000,
                endNanos / 1_000,
                phases,
                usage,
                List.of());
    }
}
