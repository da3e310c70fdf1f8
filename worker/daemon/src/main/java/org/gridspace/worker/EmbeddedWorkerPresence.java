package org.gridspace.worker;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.gridspace.allocation.WorkerStatus;
import org.gridspace.client.RemoteSpace;
import org.gridspace.discovery.MemberInfo;

/**
 * Announces a worker to the program that started it, instead of to a tracker. The worker serves only that program's
 * space. Thread-safe.
 */
final class EmbeddedWorkerPresence implements WorkerPresence {
    private final PrintStream parent;
    private final CompletableFuture<RemoteSpace> space;

    /** @param space completes when the program has named its space */
    EmbeddedWorkerPresence(PrintStream parent, CompletableFuture<RemoteSpace> space, MemberInfo worker) {
        this.parent = parent;
        this.space = space;
        announce(worker);
    }

    @Override
    public void announce(MemberInfo worker) {
        parent.println(ParentProtocol.memberLine(worker));
        parent.flush();
    }

    @Override
    public void onSpaces(WorkerStatus first, Consumer<WantedSpaces> listener) {
        space.thenAccept(named -> listener.accept(WantedSpaces.permanent(List.of(named))));
    }

    @Override
    public boolean awaitRegistered(Duration timeout) {
        return true;
    }

    @Override
    public void close() {
        space.cancel(false);
    }
}
