package org.gridspace.worker.input;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.gridspace.job.InputEntry;
import org.gridspace.job.JobKey;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/** Gives one running task access to the inputs of its job. Thread-safe. */
public interface InputProvider {
    /** Finds the inputs of a task's job by name. */
    @FunctionalInterface
    interface Lookup {
        CompletableFuture<Optional<InputEntry>> find(String name);
    }

    /**
     * Makes an input available and asynchronously replies with its path. Never throws: a failure is returned to the
     * task as the reply.
     */
    CompletableFuture<Reply> open(ChunkRequest.OpenInput request);

    /** Sets the listener for the faults that keep this worker from providing an input, and returns this object. */
    default InputProvider reportingTo(Consumer<WorkerFault> listener) {
        return this;
    }

    /** Sets the job's key if the task is trusted, which lets it use the files of a master on this machine. Returns this object. */
    default InputProvider withKey(@Nullable JobKey key) {
        return this;
    }

    /** Returns false if a file that the task was given has been deleted or changed since. May block. */
    default boolean areIntact() {
        return true;
    }

    /** Releases the inputs when the task has finished. */
    default void end() {}
}
