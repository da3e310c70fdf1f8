package org.gridspace.worker.sandbox;

import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Runs one task at a time, either in a sandbox process ({@link SandboxProcess}) or on a thread of a program that runs its own
 * tasks. {@link #run} is called by one thread at a time; the other methods may be called by any thread.
 */
public interface TaskRunner extends AutoCloseable {
    /**
     * Runs one task to completion. Interrupting the caller closes the runner.
     *
     * @param port handles the task's requests on the calling thread; it is ended before this method returns
     * @throws SandboxProcessDiedException if the runner terminated before the task finished
     */
    TaskReply run(byte[] task, TaskRequestHandler port) throws SandboxProcessDiedException, InterruptedException;

    /**
     * Runs the first tasks of a batch without a round trip for each. Returns when the running task is the last that
     * will run: it may have printed, made a request, finished or become slow. The caller must then pass that task to
     * {@link #run}, which continues it. A runner may also start no task at all.
     *
     * @param values receives the serialized value of each task before that one
     */
    default void runAhead(BatchRequest batch, Consumer<byte[]> values)
            throws SandboxProcessDiedException, InterruptedException {}

    /**
     * Returns the run time of the tasks that have returned since the last call, in nanoseconds, or 0 if it is not
     * measured. It excludes the time that the caller waited for a core, and is only a claim of the job's code.
     */
    default long takeReportedNanos() {
        return 0;
    }

    /** Returns the CPU time used so far, in nanoseconds. */
    long processorNanos();

    /** Returns the most resident memory that the runner has used so far, in bytes, or -1 if that is unknown. */
    default long peakMemoryBytes() {
        return -1;
    }

    /** Returns whether the task is running on a core or waiting for one. */
    boolean isComputing();

    /** Stops the running task, which has the given number. The runner stays usable if the task can end by itself soon. */
    default void cancel(int task) {
        close();
    }

    /** Asks where the running task is, without blocking. The receiver may never be called. */
    default void showStacks(Consumer<String> receiver) {}

    /**
     * Asks at which element the running batch of a mapping is, without blocking. Any other task is at 0. The receiver is
     * called on the thread of {@link #run}, or never.
     */
    default void showPosition(IntConsumer receiver) {}

    /** Stops the current task and runs no further tasks. Idempotent. */
    @Override
    void close();
}
