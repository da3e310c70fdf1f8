package org.gridspace.client;

import org.gridspace.annotation.PublicApi;

/**
 * A running loop that claims entries, passes each to an {@link EntryHandler}, and commits the entries that the handler returns.
 * The loop continues after failed attempts, changes of leader and outages of the space. It does not keep the JVM running; use
 * {@link #await} for that. Thread-safe.
 */
@PublicApi
public interface EntryConsumer extends AutoCloseable {
    /** The state of a consumer. */
    enum State {
        /** It handles entries, or is ready to. */
        RUNNING,
        /**
         * It waits for its space or for a worker, all its threads are stuck, or it has stepped aside because it fails while another
         * consumer succeeds.
         */
        WAITING,
        /** It has ended in order. */
        STOPPED,
        /** It has ended for good, and {@link EntryConsumer#await} throws the cause. */
        FAILED
    }

    /** Returns what the consumer is doing, for example for a health check. Does not block. */
    State state();

    /**
     * Waits until the consumer has ended, because it, its executor or its space's client was closed.
     *
     * @throws org.gridspace.failure.GridException if the consumer has failed for good: the member lacks a right or is
     *     revoked, or the job has failed. An outage of the space does not end a consumer
     */
    void await() throws InterruptedException;

    /**
     * Stops claiming, and waits until the running handlers have finished and their results are committed. The other claimed
     * entries return to the space without using an attempt. Does not wait if a handler calls it, or once the calling thread is
     * interrupted. While the JVM exits, it waits no longer than the {@linkplain ConsumeOptions#grace grace period}.
     */
    @Override
    void close();
}
