package org.gridspace.worker.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gridspace.client.Held;
import org.gridspace.client.Query;
import org.gridspace.job.JobKey;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry.Kind;
import org.gridspace.job.TaskBatch;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.travel.ResidentStep;
import org.gridspace.worker.job.TaskOutcomeCounters;
import org.gridspace.worker.job.TaskTrust;
import org.gridspace.worker.result.FaultReporter;
import org.gridspace.worker.sandbox.BatchRequest;
import org.gridspace.worker.timing.AttemptTimer;
import org.jspecify.annotations.Nullable;

/** Tracks which tasks of a leased {@linkplain TaskBatch batch} have run, and keeps their values. Not thread-safe. */
public final class BatchProgress implements AttemptTimer.FinishedTasks {
    /** The time after which no further task of a batch starts, so that the values so far reach the master. */
    private static final long MAX_BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The run time from which a task is split off, so that the rest of its batch does not wait for it. */
    static final long MAX_TASK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final QueuedTaskEntry batch;
    private final List<byte[]> tasks;
    private final String worker;
    private final long resultLeaseMillis;
    private final TaskOutcomeCounters counters;
    private final List<byte[]> values = new ArrayList<>();
    private int valueBytes;
    private long ranNanos;
    private long reportedNanos;
    private boolean isOver;

    private BatchProgress(
            QueuedTaskEntry batch,
            List<byte[]> tasks,
            String worker,
            long resultLeaseMillis,
            TaskOutcomeCounters counters) {
        this.counters = counters;
        this.batch = batch;
        this.tasks = tasks;
        this.worker = worker;
        this.resultLeaseMillis = resultLeaseMillis;
    }

    /** Starts tracking a batch. Returns empty if it is malformed. */
    public static Optional<BatchProgress> of(
            QueuedTaskEntry batch, String worker, long resultLeaseMillis, TaskOutcomeCounters counters) {
        int count = Objects.requireNonNull(batch.count);
        return TaskBatch.decode(batch.task, count)
                .filter(tasks -> count > 0 && tasks.size() == count && batch.subtask == null)
                .map(tasks -> new BatchProgress(batch, tasks, worker, resultLeaseMillis, counters));
    }

    /** Returns whether a batch can carry the result. */
    public static boolean isPlain(TaskResultEntry result) {
        return Kind.RETURNED.toString().equals(result.kind)
                && result.value != null
                && result.value.length <= TaskBatch.MAX_ITEM_BYTES;
    }

    long resultLeaseMillis() {
        return resultLeaseMillis;
    }

    /** Returns the first task without a value, as an entry of its own. */
    QueuedTaskEntry current() {
        QueuedTaskEntry entry = batch.withoutTask();
        entry.queue = batch.queue;
        entry.task = tasks.get(values.size());
        ResidentStep step = ResidentStep.of(entry.task);
        entry.number = step == null ? Objects.requireNonNull(batch.number) + values.size() : step.task();
        return entry;
    }

    /**
     * Records the value of the current task, and returns whether the next task may start.
     *
     * @param batchNanos the time since the first task started
     */
    boolean add(byte[] value, long batchNanos) {
        addAndContinue(value, batchNanos);
        isOver = values.size() == tasks.size() || valueBytes >= TaskBatch.FULL_BYTES || batchNanos >= MAX_BATCH_NANOS;
        return !isOver;
    }

    /** Returns the current task and those after it, with what is left of the limits of the batch. */
    BatchRequest rest() {
        return new BatchRequest(
                Objects.requireNonNull(batch.job),
                Objects.requireNonNull(batch.number) + values.size(),
                tasks.subList(values.size(), tasks.size()),
                TaskBatch.MAX_ITEM_BYTES,
                TaskBatch.FULL_BYTES - valueBytes,
                MAX_BATCH_NANOS - ranNanos);
    }

    /** Like {@link #add}, when the next task has already started. */
    void addAndContinue(byte[] value, long batchNanos) {
        values.add(value);
        valueBytes += value.length;
        ranNanos = batchNanos;
    }

    /** Adds run time that the sandbox process has measured; the master sizes its batches by it. */
    void addReported(long nanos) {
        reportedNanos += nanos;
    }

    /** Returns whether no further task may start. There is then no current task. */
    boolean isOver() {
        return isOver;
    }

    @Override
    public long ranNanos() {
        return ranNanos;
    }

    @Override
    public long reportedNanos() {
        return reportedNanos;
    }

    @Override
    public int valueCount() {
        return values.size();
    }

    @Override
    public int valueBytes() {
        return valueBytes;
    }

    /** Returns whether the current task has run for too long to stay in the batch. */
    boolean isOverdue(long batchNanos) {
        return batchNanos - ranNanos >= MAX_TASK_NANOS;
    }

    /** Returns the query for the entry that the master writes for the current task when the batch is split. */
    Query<QueuedTaskEntry> continuation() {
        QueuedTaskEntry template = QueuedTaskEntry.template(Objects.requireNonNull(batch.job));
        template.number = current().number;
        template.queue = TaskBatch.continuationQueue(batch);
        return Query.like(template);
    }

    /** Commits the batch with the values so far. {@code kind} is {@link TaskBatch#ENDED} or {@link TaskBatch#SPLIT}. */
    CompletableFuture<Void> commit(Held<?> held, String kind, TaskTrust trust, AttemptTimer timer) {
        TaskResultEntry result = TaskResultEntry.of(batch, Kind.RETURNED);
        result.kind = kind;
        result.worker = worker;
        result.machine = FaultReporter.MACHINE;
        result.value = TaskBatch.encode(values);
        result.ranNanos = reportedNanos;
        result.ranMillis = trust.isOwn() ? null : Math.round(ranNanos / 1e6);
        JobKey key = trust.key();
        result.proof = key == null ? null : key.proof(result);
        Consumer<@Nullable Throwable> onEnd = kind.equals(TaskBatch.SPLIT) ? timer.onSplit(this) : timer.onEnd(this);
        return held.commit(List.of(result), resultLeaseMillis)
                .whenComplete((done, failure) -> onEnd.accept(failure))
                .thenRun(() -> counters.returned(values.size()));
    }
}
