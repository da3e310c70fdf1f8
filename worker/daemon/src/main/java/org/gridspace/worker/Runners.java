package org.gridspace.worker;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.SpaceClient;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.wire.Reply;
import org.gridspace.worker.sandbox.ChildDied;
import org.gridspace.worker.sandbox.TaskRunner;

/** Where a worker's tasks run, and how they get at what is large: in children ({@link ChildRack}), or on threads ({@link NearWorker}). Thread-safe. */
interface Runners extends AutoCloseable {
    /** A runner, for one task. */
    record Loan(TaskRunner runner, Runnable giveBack) {}

    /**
     * A runner that has the task's code.
     *
     * @throws IOException if none can be started
     * @throws ChildDied if it doesn't take the code
     */
    Loan borrow(HeldTask task, SpaceClient client, JobRun job)
            throws InterruptedException, IOException, ChildDied, CodeCache.CodeMissing;

    /** The inputs of a job, for one task. */
    Inputs inputs(SpaceClient client, UUID job);

    /** What the space says to a reading of shared objects. */
    CompletableFuture<Reply> read(SpaceClient client, HeapReading reading);

    /** How much processor time jobs have used since this was asked last, in nanoseconds. */
    default Map<JobRun, Long> used() {
        return Map.of();
    }

    /** Whether that may be anything. */
    default boolean mayHaveUsed() {
        return false;
    }

    /** Whether the jar with that hash is here. */
    default boolean hasCode(String sha256) {
        return true;
    }

    /** How many bytes are here of the inputs with these roots. */
    default long bytesOf(Set<String> roots) {
        return 0;
    }

    /** No task will come for a while: nothing needs to be kept for any. */
    default void rest() {}

    /** The job is over: nothing needs to be kept for it. */
    default void end(JobRun job) {}

    /** Called every few seconds. */
    default void tidy() {}

    /** Nothing is borrowed any more. */
    @Override
    default void close() {}
}
