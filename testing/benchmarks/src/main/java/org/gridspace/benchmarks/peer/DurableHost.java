package org.gridspace.benchmarks.peer;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gridspace.benchmarks.process.Supervised;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.host.StorageConfig;
import org.gridspace.server.replication.Durability;

/** Main class of a host process of a {@link DurableSpaceCluster}. It exits when standard input is closed. */
public final class DurableHost {
    /** The command that returns the index of the last applied log entry. */
    static final String LOG_INDEX = "log-index";

    private DurableHost() {}

    /** Runs a host. The arguments are the lookup service, and the space's name, directory, durability and replicas. */
    public static void main(String[] args) throws Exception {
        PrintStream out = System.out;
        var host = new CompletableFuture<SpaceHost>();
        Supervised.exitOnEndOfInput(out, Map.of(LOG_INDEX, () -> host.get().logIndex()));
        var storage = new StorageConfig(
                Path.of(args[2]), Durability.valueOf(args[3]), Integer.parseInt(args[4]), StorageConfig.REPLACE_AFTER);
        try {
            host.complete(GridspaceServer.start(
                    args[0], network -> new SpaceHostConfig(args[1], network, 0, false, storage)));
        } catch (Exception e) {
            out.println("@failed " + e);
            throw e;
        }
        out.println("@ready");
        host.get().awaitClosed();
    }
}
