package org.gridspace.cli.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.gridspace.benchmarks.scale.NodeProcess;
import org.gridspace.discovery.NodeCard;
import org.gridspace.keys.Identity;
import org.gridspace.worker.WorkerNode;
import org.gridspace.worker.sandbox.TaskRunner;

/**
 * Runs the services of a node for the scale benchmark, without a sandbox. Unlike a {@link Node}, it has no settings file,
 * log file or admin port, so that one process can run many. Reconciled by one thread at a time.
 */
public final class SimulatedNode implements NodeProcess.Node {
    private final NodeConfig plan;
    private final NodeServices services;

    /**
     * Creates a node whose services {@link #reconcile} starts.
     *
     * @param runners see {@link WorkerNode#simulate}
     */
    public SimulatedNode(Path home, NodeConfig plan, Identity identity, Function<String, TaskRunner> runners)
            throws IOException {
        this.plan = plan;
        Files.createDirectories(NodeCard.folderIn(home));
        services = new NodeServices(home, plan, identity, (config, isPaused) -> WorkerNode.simulate(config, runners));
    }

    @Override
    public void reconcile() throws IOException {
        services.reconcile(plan, NodeOverrides.NONE);
        List<String> problems = services.serviceProblems().toList();
        if (!problems.isEmpty()) {
            throw new IOException(services.name() + ": " + String.join("; ", problems));
        }
    }

    @Override
    public long requests() {
        return services.localReplicas().stream()
                .mapToLong(replica -> replica.requests().join())
                .sum();
    }
}
