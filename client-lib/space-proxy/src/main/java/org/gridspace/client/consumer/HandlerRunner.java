package org.gridspace.client.consumer;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gridspace.failure.GridException;

/** Runs the handler of one consumer, on the consumer's threads or on workers. Thread-safe. */
public interface HandlerRunner<T> {
    /** The consumer's side of one attempt. */
    interface Receiver {
        /** Accepts the verdict. Called by any thread; only the first call that returns counts. */
        void accept(Verdict verdict);

        /** Returns whether the results could no longer be committed, so that the handler is to be ended. */
        boolean isLost();

        /** Returns whether the entry is to be {@linkplain Verdict.Returned returned} now, provided that its handler has not started. */
        boolean isRecalled();
    }

    /**
     * Starts the handler. May block.
     *
     * @param mayBatch whether the entry may be held back until {@link #flush}, and share a message with others
     */
    void start(T entry, RunningAttempt attempt, boolean mayBatch, Receiver receiver);

    /** Makes the runner wait for its own space without a limit. Called before the consumer's threads start. */
    void outlastOutages();

    /** Sends the entries that are held back. */
    void flush();

    /** Returns the number of handlers that can run at once, at least 1. Does not block. */
    int slots();

    /** Returns whether there was a worker for the handler when they were last counted. Only reads a field. */
    boolean hasWorker();

    /** Counts the workers in the background if that is due, as each {@link #tick} does. */
    default void countWorkersIfDue() {}

    /** Ends the lost attempts and returns the recalled ones. Called several times a second while there are any. May block. */
    void tick();

    /** Returns a future that completes when no further handler can start, with the failure that has caused this, if any. */
    CompletableFuture<Optional<GridException>> closed();
}
