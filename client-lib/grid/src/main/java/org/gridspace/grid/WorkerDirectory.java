package org.gridspace.grid;

import java.util.List;
import java.util.function.Consumer;
import org.gridspace.discovery.MemberInfo;

/** Lists the workers of a grid for a master. Thread-safe. */
@FunctionalInterface
interface WorkerDirectory {
    /** Returns the workers that are currently known. May block for a few seconds. */
    List<MemberInfo> workers();

    /** Calls {@code poller} with a directory that is cheap to ask repeatedly until the call returns. */
    default void poll(Consumer<WorkerDirectory> poller) throws InterruptedException {
        poller.accept(this);
    }
}
