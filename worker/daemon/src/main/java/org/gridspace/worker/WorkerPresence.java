package org.gridspace.worker;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.gridspace.client.RemoteSpace;
import org.gridspace.discovery.MemberInfo;

/** Announces a worker to its grid, and finds the spaces from which the worker takes tasks. Thread-safe. */
interface WorkerPresence extends AutoCloseable {
    /** Replaces the description of the worker, without blocking. */
    void announce(MemberInfo worker);

    /** Calls the listener with the spaces to serve, and again after each change. */
    void onSpaces(Consumer<List<RemoteSpace>> listener);

    /** Waits until the grid knows the worker. Returns false if the timeout elapses first. */
    boolean awaitRegistered(Duration timeout) throws InterruptedException;

    /** Leaves the grid. */
    @Override
    void close();
}
