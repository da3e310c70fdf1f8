package org.gridspace.sandbox.runtime.grid;

import java.lang.ref.Reference;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import net.jini.core.entry.Entry;
import org.gridspace.child.protocol.UntrustedDataException;
import org.gridspace.common.StackTraces;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.sandbox.runtime.protocol.TaskRequestChannel;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobSpaceException;
import org.gridspace.task.JobSpaceException.Happened;
import org.gridspace.task.JobSpaceException.Reason;
import org.gridspace.task.Subtask;
import org.gridspace.task.SubtaskFailed;
import org.gridspace.task.SubtaskResultEntry;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.ReferencedSharedObjects;
import org.gridspace.travel.TaskDataKey;
import org.gridspace.travel.TaskLineage;
import org.gridspace.travel.UncopiedValues;
import org.gridspace.vocabulary.MatchKind;
import org.jspecify.annotations.Nullable;

/**
 * The handle with which a parent task waits for a subtask. The waiting thread runs the subtask itself if it is not
 * {@linkplain SubtaskPublisher published}, or if it can take the subtask back from the space. If a worker is running it, the take blocks until that worker either
 * loses the subtask's lease or atomically replaces the subtask with its result. If neither the subtask nor a result
 * exists, their leases have expired, and the subtask also runs locally. A wait therefore always ends, provided that the
 * running tasks end. These tasks in turn depend only on their own subtasks. Thread-safe.
 */
final class PipeSubtask<T extends @Nullable Object> implements Subtask<T> {
    private static final Duration FOREVER = Duration.ofMillis(Long.MAX_VALUE);

    private final PipeSpace space;
    private final Code code;
    private final TaskLineage lineage;
    private final Runnable onFinished;
    private @Nullable Outcome outcome; // Guarded by this.

    /** Guards the writes to the next fields, none of which changes once the subtask is awaited. */
    private final Object publishing = new Object();

    private volatile boolean isAwaited;
    /** The subtask's number in the space, or 0 if it was not written to the space. */
    private volatile long number;

    private volatile int publishedBytes;
    /** The reason why it is unknown whether the subtask was written to the space. */
    private volatile @Nullable JobSpaceException uncertainty;

    /**
     * The code of a subtask, with its values as they were when it was submitted.
     *
     * @param uncopied the subtask itself if it {@linkplain UncopiedValues needs no copy}, and otherwise null
     * @param packer adds the static values that another process needs
     */
    record Code(@Nullable GridCallable<?> uncopied, Supplier<byte[]> serialized, UnaryOperator<byte[]> packer) {}

    /** Either the returned value or the thrown exception. */
    private record Outcome(@Nullable Object value, @Nullable Throwable thrown) {}

    /**
     * Creates the handle of a submitted subtask.
     *
     * @param onFinished called when the outcome is available
     */
    PipeSubtask(PipeSpace space, Code code, TaskLineage lineage, Runnable onFinished) {
        this.space = space;
        this.code = code;
        this.lineage = lineage;
        this.onFinished = onFinished;
    }

    /** Writes the subtask to the space, unless it is awaited or does not fit. */
    void publish() {
        synchronized (publishing) {
            if (isAwaited) {
                return;
            }
            byte[] packed;
            try {
                packed = lineage.prependTo(code.packer().apply(code.serialized().get()));
            } catch (IllegalArgumentException | HeapFailure e) {
                return; // A captured object's heap has ended since the submission, so the parent runs the subtask.
            }
            publishedBytes = packed.length;
            try {
                number = packed.length > QueuedTaskEntry.MAX_BYTES
                        ? 0
                        : space.link().requester().submit(packed);
            } catch (JobSpaceException e) {
                uncertainty = e.happened() == Happened.NO ? null : e;
                throw e;
            }
        }
    }

    /** Returns whether the subtask was written to the space, and its parent leaves it to other workers so far. */
    boolean isOffered() {
        return number != 0 && !isAwaited;
    }

    /** Asks the space whether the subtask still waits for a worker. The reply contains the whole subtask. */
    boolean isQueued() {
        return space.findOwn(MatchKind.READ, template()) != null;
    }

    int publishedBytes() {
        return publishedBytes;
    }

    /** Prevents the subtask from being published, or waits until that is complete. */
    private void stopPublishing() {
        space.publisher().remove(this);
        synchronized (publishing) {
            isAwaited = true;
        }
        JobSpaceException failure = uncertainty;
        if (failure != null) {
            throw failure; // A worker may be running the subtask.
        }
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"
    }) // The value is a copy of the task's result, and is null only if T allows it.
    public synchronized T get() throws ExecutionException {
        Outcome known = outcome;
        if (known == null) {
            stopPublishing();
            boolean ranElsewhere = wasTakenByOther();
            known = ranElsewhere ? fromSpace() : runHere();
            outcome = known;
            space.guard().onFinished(lineage.id(), ranElsewhere);
            onFinished.run();
        }
        if (known.thrown() != null) {
            throw new ExecutionException(known.thrown());
        }
        return (T) known.value();
    }

    /**
     * Tries to take the subtask back, and returns true if it is no longer in the space. Blocks while a worker holds it.
     */
    private boolean wasTakenByOther() {
        return number != 0 && space.find(MatchKind.TAKE_IF_EXISTS, template(), Long.MAX_VALUE) == null;
    }

    private Entry template() {
        QueuedTaskEntry template = QueuedTaskEntry.subtask(space.jobId(), number);
        template.root = space.taskNumber();
        return template;
    }

    private Outcome fromSpace() {
        Optional<SubtaskResultEntry> found =
                space.takeIfExists(SubtaskResultEntry.template(space.jobId(), space.taskNumber(), number), FOREVER);
        return found.isPresent() ? read(found.get()) : runHere();
    }

    /** Reads a result. If it comes from an untrusted worker and is refused, the subtask runs again in this thread. */
    private Outcome read(SubtaskResultEntry result) {
        byte[] bytes = result.value;
        TaskRequestChannel port = space.link().requester().port();
        Object value;
        try {
            value = bytes == null
                    ? null
                    : ReferencedSharedObjects.ofResult(() -> port.open(bytes, TaskDataKey.SUBTASK_RESULT, number));
        } catch (UntrustedDataException e) {
            return runHere();
        } catch (Exception e) { // Deserialization runs the job's code, which may throw anything.
            if (StackTraces.ifUnsafe(e) != null) {
                return runHere();
            }
            throw unreadable(e);
        }
        if (Boolean.TRUE.equals(result.returned)) {
            return new Outcome(value, null);
        }
        Throwable failure =
                value instanceof Throwable thrown ? thrown : new SubtaskFailed(String.valueOf(result.message));
        if (failure instanceof HeapFailure rerun && rerun.reason() == HeapFailure.Reason.RERUN) {
            return new Outcome(null, space.guard().failAsRerun());
        }
        // The parent may pass it on to the program's terminal, as an exception of its own.
        return StackTraces.ifUnsafe(failure) == null ? new Outcome(null, failure) : runHere();
    }

    private @Nullable Object object(byte[] bytes) {
        try {
            return space.link().requester().port().read(bytes);
        } catch (Exception e) { // Deserialization runs the job's code, which may throw anything.
            throw unreadable(e);
        }
    }

    private static JobSpaceException unreadable(Exception e) {
        return new JobSpaceException(
                Reason.UNREADABLE, Happened.NO, "cannot deserialize the result of a subtask: " + e, e);
    }

    /** Runs the subtask in this thread. The subtask and its result are copied, as they would be on another worker, unless no code could tell. */
    private Outcome runHere() {
        long submitted = space.publisher().submitted();
        try {
            if (number != 0) {
                space.guard().beforeRunning(lineage.id());
            }
            TaskRequestChannel port = space.link().requester().port();
            GridCallable<?> uncopied = code.uncopied();
            Object value = uncopied != null && number == 0 // Reading the copy checks the marks of an earlier attempt.
                    ? uncopied.call()
                    : port.callSubtask((GridCallable<?>) CheckpointAndSubtaskSerializer.readSubtask(
                            code.serialized().get(), port));
            Object copy = value == null || UncopiedValues.includes(value)
                    ? value
                    : object(
                            space.send(new ReferencedSharedObjects(), () -> port.guardHooks(port.write(value), value)));
            Reference.reachabilityFence(value); // Keeps the value's shared objects alive until the copy refers to them.
            return new Outcome(copy, null);
        } catch (VirtualMachineError e) {
            throw e; // This is a failure of the process, not of the subtask.
        } catch (Throwable e) { // A task may throw anything, and every throwable is its outcome.
            return new Outcome(null, e);
        } finally {
            space.publisher().removeOwnSince(submitted);
        }
    }
}
