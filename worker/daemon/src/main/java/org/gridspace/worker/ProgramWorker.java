package org.gridspace.worker;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.gridspace.allocation.WorkerStatus;
import org.gridspace.client.RemoteSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.disk.Os;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.worker.peer.ChunkExchange;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.gridspace.worker.take.WantedSpaces;
import org.gridspace.worker.take.WorkerPresence;
import org.jspecify.annotations.Nullable;

/**
 * A worker that serves only the space of the program that started it. It announces itself to that program, in the lines of {@link
 * ParentProtocol}, instead of to a tracker. Thread-safe.
 */
public final class ProgramWorker {
    private final Consumer<String> parent;
    private final boolean isRemote;
    private final CompletableFuture<RemoteSpace> space;

    /**
     * Prepares a worker.
     *
     * @param parent sends a line to the program
     * @param space completes when the program has named its space
     * @param isRemote whether the program sends its class path, which is then kept for the next worker
     */
    public ProgramWorker(Consumer<String> parent, CompletableFuture<RemoteSpace> space, boolean isRemote) {
        this.isRemote = isRemote;
        this.parent = parent;
        this.space = space;
    }

    /**
     * Starts the worker, and tells the program if its sandbox is weaker than Linux allows.
     *
     * @param peers the network in which it exchanges large data with the program's other workers, or null if it does not
     * @param missingFile the notice for a task that cannot find a file, if there is one
     */
    public WorkerNode start(WorkerConfig config, @Nullable GridNetwork peers, @Nullable String missingFile)
            throws PolicyProblem, IOException {
        ChunkExchange exchange =
                peers == null ? null : new ChunkExchange(peers, config.lending().uploads());
        WorkerNode node = WorkerNode.start(config, false, exchange, isRemote, Presence::new);
        if (missingFile != null) {
            node.onMissingFile(() -> notice(missingFile));
        }
        boolean hasHosts = node.sandboxLevel() == SandboxLevel.OS && config.rights() != null;
        if (Os.isLinux() && node.sandboxLevel() != SandboxLevel.FULL && config.sandbox() == null && !hasHosts) {
            notice("Tasks run at sandbox level " + node.sandboxLevel() + " instead of full"
                    + (node.sandboxLevel().isolated() ? "" : ", so they are not isolated from this machine") + ": "
                    + String.join("; ", node.missing()));
        }
        return node;
    }

    private void notice(String text) {
        parent.accept(ParentProtocol.NOTICE + text);
    }

    private final class Presence implements WorkerPresence {
        Presence(MemberInfo worker) {
            announce(worker);
        }

        @Override
        public void announce(MemberInfo worker) {
            parent.accept(ParentProtocol.memberLine(worker));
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
}
