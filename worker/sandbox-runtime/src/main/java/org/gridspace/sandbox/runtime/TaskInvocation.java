package org.gridspace.sandbox.runtime;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.gridspace.graph.DifferenceWarnings;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.gridspace.task.file.FileContent;
import org.gridspace.travel.ResidentStep;
import org.gridspace.travel.ResultHeader;
import org.gridspace.travel.Subtasks;
import org.gridspace.travel.TaskLineage;
import org.gridspace.travel.batch.MapBatch;
import org.jspecify.annotations.Nullable;

/**
 * Deserializes one task, runs it and serializes its result. Confined to the
 * task thread.
 */
final class TaskInvocation {
    private static final byte[] NO_CONTEXT = {};

    private final byte[] task;
    private final long jobHigh;
    private final long jobLow;
    private final JobClassLoader loader;
    private final ResultOutputStream result;
    private final ProgramStateRestorer program;
    private final SandboxBatchHost batchHost;
    private final int number;
    private boolean deserialized;
    private @Nullable ResidentStep step;
    private byte[] context = NO_CONTEXT;

    /**
     * Creates the invocation of one task.
     *
     * @param jobHigh the upper 64 bits of the job's UUID
     * @param jobLow the lower 64 bits of the job's UUID
     * @param number the task's number within its job
     * @param program restores the program's state for the task
     * @param out receives the parts of a large result as it is written
     */
    TaskInvocation(
            byte[] task,
            long jobHigh,
            long jobLow,
            int number,
            JobClassLoader loader,
            ProgramStateRestorer program,
            SandboxBatchHost batchHost,
            int resultBytes,
            FrameOutput out) {
        this.program = program;
        this.batchHost = batchHost;
        this.number = number;
        this.task = task;
        this.jobHigh = jobHigh;
        this.jobLow = jobLow;
        this.loader = loader;
        this.result = new ResultOutputStream(resultBytes, out);
    }

    /**
     * Makes the task a step of a resident, unless that is null.
     *
     * @param whole the serialized task with the step in front
     */
    TaskInvocation as(@Nullable ResidentStep ofResident, byte[] whole) {
        step = ofResident;
        context = ofResident == null ? NO_CONTEXT : ofResident.contextIn(whole);
        return this;
    }

    JobClassLoader loader() {
        return loader;
    }

    ResultOutputStream result() {
        return result;
    }

    /** Returns whether the task was deserialized successfully, and so may have started to run. */
    boolean deserialized() {
        return deserialized;
    }

    @SuppressWarnings("try") // The route only has to be open.
    void run() throws Exception {
        String failure;
        try (DifferenceWarnings route = DifferenceWarnings.sendTo(loader.warnings())) {
            invoke();
        } finally {
            failure = loader.warnings().takeFailure();
        }
        if (failure != null) {
            throw new IllegalStateException(failure);
        }
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // It is thrown again.
    private void invoke() throws Exception {
        if (step != null) {
            program.residents().begin(step);
        }
        ProgramStateRestorer.OpenedTask opened = program.open(task, number, step != null && step.ownsValues());
        Object body = opened.task();
        if (context.length > 0) {
            opened = program.open(TaskLineage.of(context).removeFrom(context), number);
        }
        Subtasks.packWith(opened::packer);
        Object value;
        try {
            value = call(body);
        } catch (Exception | Error e) {
            loader.advisor().explain(e);
            leaveAfter(e);
            throw e;
        } finally {
            loader.advisor().onTaskEnd();
            if (opened.hasLibrarySettings()) { // A difference may also be the cause of an exception.
                opened.compareLibrarySettings();
            }
        }
        if (loader.usesSharedObjects()) {
            String lostChange = SharedHeapBridge.leave();
            if (lostChange != null && !loader.allowsLocalChanges()) {
                throw new IllegalStateException(lostChange);
            }
            SharedHeapBridge.finish(jobHigh, jobLow, () -> {
                write(value, result);
                return null;
            });
        } else {
            write(value, result);
        }
        String lostChanges = opened.isWatched() ? opened.changes(value) : null;
        if (lostChanges != null) {
            throw new IllegalStateException(lostChanges);
        }
    }

    /** A task that has run out of memory counts as killed, so its permits are returned. */
    @SuppressWarnings("checkstyle:IllegalCatch") // The task's own exception is the one to report.
    private void leaveAfter(Throwable thrown) {
        if (loader.usesSharedObjects() && !(thrown instanceof OutOfMemoryError)) {
            try {
                SharedHeapBridge.leave();
            } catch (RuntimeException e) {
                thrown.addSuppressed(e);
            }
        }
    }

    private @Nullable Object call(@Nullable Object body) throws Exception {
        if (step != null) {
            batchHost.onOtherTask();
            deserialized = true;
            return program.residents().run(step, body);
        } else if (body instanceof MapBatch batch) {
            deserialized = true;
            return batchHost.call(batch, loader);
        }
        batchHost.onOtherTask();
        if (body instanceof Callable<?> callable) {
            deserialized = true;
            return callable.call();
        } else if (body instanceof Runnable runnable) {
            deserialized = true;
            runnable.run();
            return null;
        }
        throw new ClassCastException("a task must be a Callable or a Runnable");
    }

    /** Serializes the exception of this task. The files inside it count only toward the limit on results. */
    byte[] serialize(Throwable thrown) throws IOException {
        var bytes = new BoundedByteStream(SandboxProcessSettings.MAX_THROWABLE, "the throwable is larger than ");
        int most = Math.min(result.limit(), SandboxProcessSettings.MAX_THROWABLE_WITH_FILES);
        write(thrown, bytes, loader, object -> {
            if (object instanceof FileContent file && file.hasBytes()) {
                bytes.raiseLimitTo((int) Math.min(most, bytes.limit() + file.size()));
            }
        });
        return bytes.toByteArray();
    }

    private void write(@Nullable Object value, OutputStream to) throws IOException {
        write(value, to, loader, object -> {});
    }

    /** Serializes an object as a graph with a result header, for a master that has the same classes. */
    static void write(@Nullable Object value, OutputStream to, JobClassLoader loader, Consumer<Object> onObject)
            throws IOException {
        to.write(ResultHeader.blank());
        loader.resultHooks().writeOutcome(value, to, onObject);
    }
}
