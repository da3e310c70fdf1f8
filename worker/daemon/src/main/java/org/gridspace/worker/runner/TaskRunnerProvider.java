package org.gridspace.worker.runner;

import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.gridspace.client.SpaceClient;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.wire.Reply;
import org.gridspace.worker.input.CodeCache;
import org.gridspace.worker.input.InputProvider;
import org.gridspace.worker.input.TransferStats;
import org.gridspace.worker.job.ActiveJob;
import org.gridspace.worker.lease.LeasedTask;
import org.gridspace.worker.sandbox.SandboxProcessDiedException;
import org.gridspace.worker.sandbox.TaskRunner;

/**
 * Provides the runners that execute a worker's tasks, and gives the tasks access to inputs and shared objects. Tasks
 * run either in sandbox processes ({@link JobProcessPool}) or on threads ({@code InProcessWorker}). Thread-safe.
 */
public interface TaskRunnerProvider extends AutoCloseable {
    /**
     * A runner that is borrowed for one task, and the action that returns it.
     *
     * @param hasIntactFiles checks that no file of the task's class path has been deleted or changed; may block
     * @param isReplacement whether an idle process had to be stopped to make room for this runner
     */
    record Loan(TaskRunner runner, Runnable giveBack, BooleanSupplier hasIntactFiles, boolean isReplacement) {}

    /**
     * Borrows a runner that has loaded the task's code.
     *
     * @throws IOException if no runner can be started
     * @throws SandboxProcessDiedException if the runner dies while loading the code
     */
    Loan borrow(LeasedTask task, SpaceClient client, ActiveJob job)
            throws InterruptedException, IOException, SandboxProcessDiedException, CodeCache.CodeUnavailableException;

    /** Returns the number of slots whose memory a task needs. */
    default int slotsOf(LeasedTask task, ActiveJob job) {
        return 1;
    }

    /** Returns the provider of a job's inputs for one task. */
    InputProvider inputs(SpaceClient client, UUID job, InputProvider.Lookup lookup);

    /** Reads a segment of shared objects from the space. */
    CompletableFuture<Reply> read(SpaceClient client, HeapReading reading);

    /** Returns the CPU time that each job has used since the previous call, in nanoseconds. */
    default Map<ActiveJob, Long> used() {
        return Map.of();
    }

    /** Returns whether {@link #used} may have anything to report. */
    default boolean mayHaveUsed() {
        return false;
    }

    /** Returns whether the jar with the given hash is available locally. */
    default boolean hasCode(String sha256) {
        return true;
    }

    /** Returns whether tasks, or those of the worker's owner, can neither change the machine's files nor connect. */
    default boolean confines(boolean isOwn) {
        return false;
    }

    /** Returns the number of sandbox processes, both idle and busy. */
    default int size() {
        return 0;
    }

    /** Returns how much code and data has been downloaded and uploaded. */
    default TransferStats transfers() {
        return TransferStats.NONE;
    }

    /** Stops or resumes all uploads to other workers, without blocking. */
    default void suspendUploads(boolean is) {}

    /** Releases idle resources, because no task will arrive for a while. */
    default void releaseIdle() {}

    /** Releases the resources of a job that is over. */
    default void end(ActiveJob job) {}

    /** Evicts resources that are no longer needed. Called every few seconds. */
    default void evictIdle() {}

    /** Releases all resources. No runner is borrowed afterwards. */
    @Override
    default void close() {}
}
