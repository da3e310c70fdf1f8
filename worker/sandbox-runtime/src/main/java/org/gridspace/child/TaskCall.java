package org.gridspace.child;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.security.AccessController;
import java.security.PrivilegedExceptionAction;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.gridspace.child.protocol.FrameOutput;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.task.Subtasks;
import org.gridspace.travel.ResultHead;
import org.gridspace.travel.TaskParts;
import org.jspecify.annotations.Nullable;

/** One task from its bytes to its result's bytes, to be run with the job's rights. Confined to the task thread. */
final class TaskCall implements PrivilegedExceptionAction<@Nullable Void> {
    private final byte[] task;
    private final long jobHigh;
    private final long jobLow;
    private final JobLoader loader;
    private final ResultBytes result;
    private final ProgramState program;
    private final int number;
    private boolean deserialized;

    /**
     * A task.
     *
     * @param jobHigh the upper half of its job's number
     * @param jobLow the lower half
     * @param number its own within its job
     * @param program what it is to find of its program
     * @param out where a long result goes as it's written
     */
    TaskCall(
            byte[] task,
            long jobHigh,
            long jobLow,
            int number,
            JobLoader loader,
            ProgramState program,
            int resultBytes,
            FrameOutput out) {
        this.program = program;
        this.number = number;
        this.task = task;
        this.jobHigh = jobHigh;
        this.jobLow = jobLow;
        this.loader = loader;
        this.result = new ResultBytes(resultBytes, out);
    }

    JobLoader loader() {
        return loader;
    }

    BoundedBytes result() {
        return result;
    }

    /** Whether the task could be read, so that it may have begun to run. */
    boolean deserialized() {
        return deserialized;
    }

    @Override
    public @Nullable Void run() throws Exception {
        Opening opening = isProgram() ? new Opening() : null;
        Object body = opening == null ? serialized() : AccessController.doPrivileged(opening);
        Object value;
        if (body instanceof Callable<?> callable) {
            deserialized = true;
            value = callable.call();
        } else if (body instanceof Runnable runnable) {
            deserialized = true;
            runnable.run();
            value = null;
        } else {
            throw new ClassCastException("a task must be a Callable or a Runnable");
        }
        if (opening != null) {
            opening.remark(value);
        }
        if (loader.isSharing()) {
            SharedEnd.finish(jobHigh, jobLow, new Writing(value));
        } else {
            new Writing(value).call();
        }
        return null;
    }

    /** Whether the program's class path is here, and so all that its objects may need. */
    boolean isProgram() {
        return TaskParts.are(task);
    }

    private @Nullable Object serialized() throws IOException, ClassNotFoundException {
        try (TaskInput in = new TaskInput(task, loader)) {
            return in.readObject();
        }
    }

    /** With the runtime's rights; what the job's own classes do as they are read has the job's. */
    private final class Opening implements PrivilegedExceptionAction<@Nullable Object>, UnaryOperator<byte[]> {
        private ProgramState.@Nullable Opened opened;

        @Override
        public @Nullable Object run() throws IOException, ClassNotFoundException {
            ProgramState.Opened made = program.open(task, number);
            opened = made;
            Subtasks.packWith(this);
            return made.task();
        }

        /** Tells the program what it won't see of what the task has done. */
        @SuppressWarnings("checkstyle:RegexpSinglelineJava") // among the lines of the task itself
        void remark(@Nullable Object returned) {
            String changes = Objects.requireNonNull(opened).changes(returned);
            if (changes != null) {
                System.err.println(changes);
            }
        }

        @Override
        public byte[] apply(byte[] subtask) {
            return Objects.requireNonNull(opened).pack(subtask);
        }
    }

    /** Writes an object for a master of the same program. */
    static void write(@Nullable Object value, OutputStream to) throws IOException {
        to.write(ResultHead.blank());
        ObjectGraph.write(value, to, Leaving.TASK);
    }

    private final class WritingGraph implements PrivilegedExceptionAction<@Nullable Void> {
        private final @Nullable Object value;

        WritingGraph(@Nullable Object value) {
            this.value = value;
        }

        @Override
        public @Nullable Void run() throws IOException {
            write(value, result);
            return null;
        }
    }

    private final class Writing implements Callable<@Nullable Void> {
        private final @Nullable Object value;

        Writing(@Nullable Object value) {
            this.value = value;
        }

        @Override
        public @Nullable Void call() throws Exception {
            if (isProgram()) {
                return AccessController.doPrivileged(new WritingGraph(value));
            }
            try (ObjectOutputStream out = new TaskOutput(result)) {
                out.writeObject(value);
            }
            return null;
        }
    }
}
