package org.gridspace.grid;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.gridspace.cache.SavedFailure;
import org.gridspace.code.PackedTask;
import org.gridspace.code.ResidentCode;
import org.gridspace.grid.cache.JobCache;
import org.gridspace.grid.connection.CheckpointCopies;
import org.gridspace.grid.connection.CurrentConnection;
import org.gridspace.grid.connection.SpaceStateUse;
import org.gridspace.grid.dispatch.DispatchedTask;
import org.gridspace.grid.outcome.FailureSaver;
import org.gridspace.grid.outcome.JobTasks;
import org.gridspace.grid.outcome.TaskRecorder;
import org.gridspace.grid.result.JobSharedHeap;
import org.gridspace.grid.state.BatchAttempt;
import org.gridspace.grid.state.CacheMiss;
import org.gridspace.grid.state.JobContext;
import org.gridspace.grid.state.JobLifecycle;
import org.gridspace.grid.state.JobSettings;
import org.gridspace.grid.state.SubmittedTask;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.grid.state.TaskStatusReader;
import org.gridspace.grid.submit.JobEntryWriter;
import org.gridspace.grid.upload.CapturedValueStore;
import org.gridspace.grid.upload.Uploads;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.task.TaskCheckpoint;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.ReferencedSharedObjects;
import org.gridspace.task.heap.SharedObjectUsageFlag;
import org.gridspace.travel.TaskLineage;
import org.jspecify.annotations.Nullable;

/** Serializes the tasks of one job and sends them to its space, unless the job's cache has their results. Thread-safe. */
final class TaskSubmitter {
    private final JobContext context;
    private final JobLifecycle lifecycle;
    private final CurrentConnection connection;
    private final JobEntryWriter sender;
    private final JobSharedHeap heap;
    private final SpaceStateUse state;
    private final JobTasks tasks;
    private final @Nullable JobCache cache;
    private final CheckpointCopies checkpoints;
    private final Runnable onFirstTask;
    private final TaskStatusReader statusReader;
    private final @Nullable FailureSaver failures;

    /** @param onFirstTask runs just before the first task is sent */
    TaskSubmitter(
            JobContext context,
            CurrentConnection connection,
            JobEntryWriter sender,
            JobSharedHeap heap,
            SpaceStateUse state,
            JobTasks tasks,
            @Nullable JobCache cache,
            CheckpointCopies checkpoints,
            Runnable onFirstTask) {
        this.context = context;
        this.lifecycle = context.lifecycle();
        this.connection = connection;
        this.sender = sender;
        this.heap = heap;
        this.state = state;
        this.tasks = tasks;
        this.cache = cache;
        this.checkpoints = checkpoints;
        this.onFirstTask = onFirstTask;
        this.statusReader = new TaskStatusReader(context.grid()::client, context.id());
        this.failures =
                JobSettings.flag(SavedFailure.PROPERTY, cache != null) ? new FailureSaver(context, sender) : null;
    }

    /**
     * Serializes a task and sends it to the space. During an outage, the task is sent when the space is back.
     *
     * @param streams returns the stream for each of the task's random number generators
     * @throws IllegalArgumentException if the task cannot be serialized or is too large
     * @throws RejectedExecutionException after a shutdown, or if the space is lost
     */
    void submit(TaskFuture<?> future, ToLongFunction<Object> streams) {
        lifecycle.requireOpen();
        Object task = future.body();
        if (task == null) {
            return; // cancelled before it was submitted
        }
        BatchAttempt batch = future.attempt();
        CacheMiss miss = batch == null ? null : batch.miss();
        if (cache != null && batch == null && future.handlerAttempt() == null) {
            miss = cache.tryReuse(task, future, streams);
            if (miss == null) {
                return;
            }
        }
        var last = new AtomicReference<@Nullable CapturedValueStore>();
        boolean sent = false;
        try {
            ReferencedSharedObjects mentions = SharedObjectUsageFlag.hasBegun() ? new ReferencedSharedObjects() : null;
            PackedTask packed = pack(task, future, mentions, streams, last);
            CapturedValueStore captured = Objects.requireNonNull(last.get());
            TaskRecorder recorder =
                    miss == null && failures == null ? null : new TaskRecorder(cache, miss, failures, packed, captured);
            send(future, packed, captured, mentions, recorder, null);
            sent = true;
            if (miss != null) {
                miss.onSent();
            }
        } catch (HeapFailure e) {
            if (e.reason() == HeapFailure.Reason.UNREACHABLE) {
                context.outage().report(e);
            }
            throw e;
        } finally {
            if (!sent) {
                release(last.get());
            }
        }
    }

    /** A factory or call of a resident that counts as a task of the job. Its receiver must release the captured values. */
    record Call(DispatchedTask task, PackedTask packed, QueuedTaskEntry entry, CapturedValueStore captured) {}

    /** Like {@link #submit}, for a factory or call of a resident, which goes to a receiver instead of a queue. */
    void submitCall(Object function, TaskFuture<?> future, ResidentCode.Widening widening, Consumer<Call> receiver) {
        lifecycle.requireOpen();
        future.setOfResident();
        packRequest(function, future, widening, (packed, captured) -> {
            send(
                    future,
                    packed,
                    captured,
                    null,
                    null,
                    (task, entry) -> receiver.accept(new Call(task, packed, entry, captured)));
            return packed;
        });
    }

    /** Serializes a step of a resident for a function, which takes over its captured values unless it throws. */
    <T> T packRequest(
            Object body,
            TaskFuture<?> future,
            ResidentCode.Widening widening,
            BiFunction<PackedTask, CapturedValueStore, T> then) {
        CapturedValueStore captured = sender.captured(null);
        try {
            ReferencedSharedObjects mentions = SharedObjectUsageFlag.hasBegun() ? new ReferencedSharedObjects() : null;
            PackedTask packed = Uploads.run(
                    () -> heap.pack(future, mentions, _ -> sender.packStep(body, future, captured, widening)));
            if (packed.usesSharedObjects() || mentions != null && !mentions.isEmpty()) {
                throw new IllegalArgumentException("a resident cannot use shared objects or synchronizers;"
                        + " pass values in its calls and their results instead");
            }
            return then.apply(packed, captured);
        } catch (RuntimeException e) {
            captured.release();
            throw e;
        }
    }

    /** Does everything that precedes the submission of a task, so that the job appears in the space before it has work. */
    void announce(TaskFuture<?> future) {
        lifecycle.requireOpen();
        var last = new AtomicReference<@Nullable CapturedValueStore>();
        try {
            PackedTask packed = pack(Objects.requireNonNull(future.body()), future, null, generator -> 0, last);
            Uploads.run(() -> {
                sender.prepare(packed, onFirstTask);
                return packed;
            });
        } finally {
            release(last.get());
        }
    }

    /** Serializes a task. {@code last} receives the store of its large values, which the caller must release. */
    private PackedTask pack(
            Object task,
            TaskFuture<?> future,
            @Nullable ReferencedSharedObjects mentions,
            ToLongFunction<Object> streams,
            AtomicReference<@Nullable CapturedValueStore> last) {
        return Uploads.run(() -> heap.pack(future, mentions, shared -> {
            CapturedValueStore values = sender.captured(shared);
            release(last.getAndSet(values));
            return sender.pack(task, future, values, streams);
        }));
    }

    /** @param route unless null, gets the task in place of the job's dispatcher, and takes over its captured values */
    private void send(
            TaskFuture<?> future,
            PackedTask packed,
            CapturedValueStore captured,
            @Nullable ReferencedSharedObjects mentions,
            @Nullable TaskRecorder recorder,
            @Nullable BiConsumer<DispatchedTask, QueuedTaskEntry> route) {
        if (packed.bytes().length > QueuedTaskEntry.MAX_BYTES) {
            throw new IllegalArgumentException("the serialized task has " + packed.bytes().length
                    + " bytes; the limit is " + QueuedTaskEntry.MAX_BYTES
                    + "; capture less");
        }
        if (packed.usesSharedObjects() && context.options().scheduling().needs().quorum() > 1) {
            throw new IllegalArgumentException("a task that uses shared objects cannot run under a quorum,"
                    + " because each attempt would modify them; submit the task to a job without a quorum");
        }
        boolean isStateful = packed.usesSpaceState() || mentions != null && !mentions.isEmpty();
        if (isStateful) {
            state.onStatefulTask();
            sender.broadcasts().keepDropped();
        }
        context.grid().onCode().accept(packed.code(), future.loader());

        SubmittedTask submitted = lifecycle.admit(future);
        submitted.retain(packed.code(), route == null ? captured : sender.captured(null), mentions);
        boolean sent = false;
        try {
            QueuedTaskEntry entry = Uploads.run(() -> {
                sender.prepare(packed, onFirstTask);
                if (packed.usesSharedObjects()) {
                    heap.ensureCreated(future);
                }
                if (recorder != null) {
                    recorder.resume(submitted, checkpoints);
                }
                return sender.entry(packed);
            });
            connection.get().status().recordJavaVersion(Objects.requireNonNull(entry.java));
            BatchAttempt batch = future.attempt();
            boolean isIdempotent = context.options().scheduling().isIdempotent() || future.handlerAttempt() != null;
            entry.task = new TaskLineage(
                            isIdempotent, batch != null && batch.count() > 1, TaskCheckpoint.SHARED, List.of())
                    .prependTo(packed.bytes());
            var sharing = new JobTasks.Sharing(packed.usesSharedObjects(), isStateful && !isIdempotent, mentions);
            if (route == null) {
                tasks.send(submitted, entry, captured.bodyBytes(), sharing, statusReader, recorder);
            } else {
                route.accept(
                        tasks.track(submitted, entry, captured.bodyBytes(), sharing, statusReader, recorder), entry);
            }
            sent = true;
        } finally {
            if (!sent) {
                lifecycle.drop(submitted);
            }
        }
    }

    private static void release(@Nullable CapturedValueStore captured) {
        if (captured != null) {
            captured.release();
        }
    }
}
