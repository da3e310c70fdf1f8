package org.gridspace.worker;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gridspace.job.InputEntry;
import org.gridspace.wire.PieceRequest;
import org.gridspace.wire.Reply;

/** Gives one running task access to the inputs of its job. Thread-safe. */
interface InputProvider {
    /** Finds the inputs of a task's job by name. */
    @FunctionalInterface
    interface Lookup {
        CompletableFuture<Optional<InputEntry>> find(String name);
    }

    /**
     * Makes an input available and asynchronously replies with its path. Never throws: a failure is returned to the
     * task as the reply.
     */
    CompletableFuture<Reply> open(PieceRequest.OpenInput request);

    /** Releases the inputs when the task has finished. */
    default void end() {}
}
