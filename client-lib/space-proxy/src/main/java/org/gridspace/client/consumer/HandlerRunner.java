package org.gridspace.client.consumer;

import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gridspace.failure.GridException;
import org.jspecify.annotations.Nullable;

/** Runs the handler of one consumer outside the consumer's thread, which is the only caller. */
public interface HandlerRunner<T> {
    /** The outcome of running the handler for one entry. */
    sealed interface Verdict {}

    /** The handler has returned these entries, or null. */
    record Handled(@Nullable Collection<?> results) implements Verdict {}

    /** The attempt has failed. {@code thrown} is the handler's exception, if there is one. */
    record Failed(String reason, @Nullable Throwable thrown) implements Verdict {}

    /** The handler cannot run at present, through no fault of the entry. */
    record Postponed(String reason) implements Verdict {}

    /** The entry returns to the space at once, and no attempt counts. */
    record Returned() implements Verdict {}

    /** The consumer's side of one attempt. Thread-safe. */
    interface Receiver {
        /** Accepts the verdict. Called once. */
        void accept(Verdict verdict);

        /** Returns whether the entry is no longer claimed, so that its results could not be committed. */
        boolean isLost();
    }

    /**
     * Starts the handler. May block.
     *
     * @param isRetry whether an earlier attempt has failed
     * @param isLast whether the entry is dead if this attempt fails
     * @param mayBatch whether the entry may be held back until {@link #flush}, and share a message with others
     */
    void start(T entry, boolean isRetry, boolean isLast, boolean mayBatch, Receiver receiver);

    /** Sends the entries that are held back. */
    void flush();

    /** Returns the number of handlers that can run at once, at least 1. Does not block. */
    int slots();

    /**
     * Called several times a second while entries await their verdicts. May block.
     *
     * @param isClosing whether to return the entries whose handlers have not started
     */
    void tick(boolean isClosing);

    /** Returns a future that completes when no further handler can start, with the failure that has caused this, if any. */
    CompletableFuture<Optional<GridException>> closed();
}
