package org.gridspace.local.worker;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.server.net.SpaceServer;

/** The workers that an embedded grid has started, and keeps running. Thread-safe. */
public interface GridWorkers extends AutoCloseable {
    /** Names the space from which the workers take tasks. They can start without knowing it. */
    void serve(SpaceServer space);

    /** Starts the workers, unless they have been started. */
    default void require() {}

    /** Returns the descriptions of the workers that are running. */
    List<MemberInfo> members();

    /** Sets the action that runs after each change of {@link #members}. */
    void onChange(Runnable action);

    /** Returns a future that completes when the first worker is ready. It fails with the reason if no worker can be started. */
    CompletableFuture<?> ready();

    /** Returns the running processes on this machine that are the workers, or that lead to them. */
    List<ProcessHandle> processes();

    /** Stops all workers. */
    @Override
    void close();
}
