package org.gridspace.child;

import java.io.IOException;
import java.io.OutputStream;
import java.security.AccessController;
import java.security.PrivilegedAction;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.gridspace.child.protocol.FrameOutput;
import org.gridspace.graph.DifferenceWarnings;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.task.Subtasks;
import org.gridspace.travel.ResultHeader;
import org.gridspace.travel.batch.MapBatch;
import org.jspecify.annotations.Nullable;

/**
 * Deserializes one task, runs it and serializes its result. Must be run with the job's permissions. Confined to the
 * task thread.
 */
final class TaskInvocation implements PrivilegedExceptionAction<@Nullable Void> {
    private final byte[] task;
    private final long jobHigh;
    private final long jobLow;
    private final JobClassLoader loader;
    private final ResultOutputStream result;
    private final ProgramStateRestorer program;
    private final SandboxBatchHost batchHost;
    private final int number;
    private boolean deserialized;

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

    @Override
    @SuppressWarnings("try") // The route only has to be open.
    public @Nullable Void run() throws Exception {
        String failure;
        try (DifferenceWarnings route = DifferenceWarnings.sendTo(loader.warnings())) {
            invoke();
        } finally {
            failure = loader.warnings().takeFailure();
        }
        if (failure != null) {
            throw new IllegalStateException(failure);
        }
        return null;
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // It is thrown again.
    private void invoke() throws Exception {
        OpenTaskAction opening = new OpenTaskAction();
        Object body = open(opening);
        Object value;
        try {
            value = call(body);
        } catch (Exception | Error e) {
            loader.advisor().explain(e);
            throw e;
        } finally {
            loader.advisor().onTaskEnd();
            opening.compareLibrarySettings(); // A difference may also be the cause of an exception.
        }

        if (loader.usesSharedObjects()) {
            SharedHeapBridge.finish(jobHigh, jobLow, new ResultWriter(value));
        } else {
            new ResultWriter(value).call();
        }
        opening.warnAboutMutations(value);
    }

    private @Nullable Object call(@Nullable Object body) throws Exception {
        if (body instanceof MapBatch batch) {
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

    /** Deserializes the task. A failure is unwrapped, so that a missing class is reported as such. */
    private static @Nullable Object open(OpenTaskAction opening) throws Exception {
        try {
            return AccessController.doPrivileged(opening);
        } catch (PrivilegedActionException e) {
            throw e.getException();
        }
    }

    /**
     * Deserializes the task with the runtime's permissions. Any job code that runs during deserialization has the job's
     * permissions.
     */
    private final class OpenTaskAction implements PrivilegedExceptionAction<@Nullable Object>, UnaryOperator<byte[]> {
        private ProgramStateRestorer.@Nullable OpenedTask opened;

        @Override
        public @Nullable Object run() throws IOException, ClassNotFoundException {
            ProgramStateRestorer.OpenedTask made = program.open(task, number);
            opened = made;
            Subtasks.packWith(this);
            return made.task();
        }

        void compareLibrarySettings() {
            ProgramStateRestorer.OpenedTask finished = Objects.requireNonNull(opened);
            if (finished.hasLibrarySettings()) {
                AccessController.doPrivileged(new CompareSettingsAction(finished));
            }
        }

        /** Reports a warning if the task modified values whose changes the program will not see. */
        void warnAboutMutations(@Nullable Object returned) {
            ProgramStateRestorer.OpenedTask finished = Objects.requireNonNull(opened);
            String changes =
                    finished.isWatched() ? AccessController.doPrivileged(new CompareAction(finished, returned)) : null;
            if (changes != null) {
                DifferenceWarnings.report(changes);
            }
        }

        @Override
        public byte[] apply(byte[] subtask) {
            return AccessController.doPrivileged(new PackAction(Objects.requireNonNull(opened), subtask));
        }
    }

    /** Serializes the static fields of a subtask with the runtime's permissions, like a result. */
    private static final class PackAction implements PrivilegedAction<byte[]> {
        private final ProgramStateRestorer.OpenedTask parent;
        private final byte[] subtask;

        PackAction(ProgramStateRestorer.OpenedTask parent, byte[] subtask) {
            this.parent = parent;
            this.subtask = subtask;
        }

        @Override
        public byte[] run() {
            return parent.pack(subtask);
        }
    }

    private static final class CompareSettingsAction implements PrivilegedAction<@Nullable Void> {
        private final ProgramStateRestorer.OpenedTask finished;

        CompareSettingsAction(ProgramStateRestorer.OpenedTask finished) {
            this.finished = finished;
        }

        @Override
        public @Nullable Void run() {
            finished.compareLibrarySettings();
            return null;
        }
    }

    private static final class CompareAction implements PrivilegedAction<@Nullable String> {
        private final ProgramStateRestorer.OpenedTask finished;
        private final @Nullable Object returned;

        CompareAction(ProgramStateRestorer.OpenedTask finished, @Nullable Object returned) {
            this.finished = finished;
            this.returned = returned;
        }

        @Override
        public @Nullable String run() {
            return finished.changes(returned);
        }
    }

    /** Serializes an object as a graph with a result header, for a master that has the same classes. */
    static void write(@Nullable Object value, OutputStream to, JobClassLoader loader) throws IOException {
        to.write(ResultHeader.blank());
        ObjectGraph.write(value, to, loader.resultHooks());
    }

    private final class WriteGraphAction implements PrivilegedExceptionAction<@Nullable Void> {
        private final @Nullable Object value;

        WriteGraphAction(@Nullable Object value) {
            this.value = value;
        }

        @Override
        public @Nullable Void run() throws IOException {
            write(value, result, loader);
            return null;
        }
    }

    private final class ResultWriter implements Callable<@Nullable Void> {
        private final @Nullable Object value;

        ResultWriter(@Nullable Object value) {
            this.value = value;
        }

        @Override
        public @Nullable Void call() throws Exception {
            try {
                return AccessController.doPrivileged(new WriteGraphAction(value));
            } catch (PrivilegedActionException e) {
                throw e.getException();
            }
        }
    }
}
