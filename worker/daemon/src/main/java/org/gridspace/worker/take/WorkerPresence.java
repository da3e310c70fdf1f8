package org.gridspace.worker.take;

import java.time.Duration;
import java.util.function.Consumer;
import org.gridspace.allocation.WorkerStatus;
import org.gridspace.discovery.MemberInfo;

/** Announces a worker to its grid, and finds the spaces from which the worker takes tasks. Thread-safe. */
public interface WorkerPresence extends AutoCloseable {
    /** Replaces the description of the worker, without blocking. */
    void announce(MemberInfo worker);

    /** Calls the listener with the spaces to serve, and again after each change. The listener must not block. */
    void onSpaces(WorkerStatus first, Consumer<WantedSpaces> listener);

    /** Replaces the status on which the choice of spaces depends. Called at least once a second; does not block. */
    default void report(WorkerStatus status) {}

    /** Waits until the grid knows the worker. Returns false if the timeout elapses first. */
    boolean awaitRegistered(Duration timeout) throws InterruptedException;

    /** Leaves the grid. */
    @Override
    void close();
}
