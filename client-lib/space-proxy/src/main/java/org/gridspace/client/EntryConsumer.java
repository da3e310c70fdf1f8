package org.gridspace.client;

import org.gridspace.annotation.PublicApi;

/**
 * A running loop that claims entries, passes each to an {@link EntryHandler}, and commits the entries that the handler returns.
 * The loop continues after failed attempts, changes of leader and outages of the space. It does not keep the JVM running; use
 * {@link #await} for that. Thread-safe.
 */
@PublicApi
public interface EntryConsumer extends AutoCloseable {
    /**
     * Waits until the consumer has ended, because it, its executor or its space's client was closed.
     *
     * @throws org.gridspace.failure.GridException if the consumer has failed for good: the member lacks a right, the job has
     *     failed, or the space was unreachable for longer than {@code gridspace.timeout.space-outage}
     */
    void await() throws InterruptedException;

    /**
     * Stops claiming, and waits until the running handlers have finished and their results are committed. The other claimed
     * entries return to the space without using an attempt. Does not wait if a handler calls it, or once the calling thread is
     * interrupted.
     */
    @Override
    void close();
}
