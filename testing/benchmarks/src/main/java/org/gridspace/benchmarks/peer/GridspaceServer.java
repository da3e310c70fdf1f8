package org.gridspace.benchmarks.peer;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.host.SpaceNameTakenException;
import org.gridspace.server.host.StorageConfig;
import org.gridspace.server.replication.Durability;

/**
 * Main class of the Gridspace server process in a benchmark, equivalent to {@code gridspace space}. The first argument
 * is the lookup service to register with. A durable space also needs its name, data directory, durability and number of
 * replicas.
 */
public final class GridspaceServer {
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(20);

    private GridspaceServer() {}

    /** Starts the space and returns when it is registered. The space keeps running in the background. */
    public static void main(String[] args) throws IOException, SpaceNameTakenException, InterruptedException {
        System.setProperty("io.netty.leakDetection.level", "disabled"); // as the command does
        TrackerAddress tracker = TrackerAddress.parse(args[0].substring("jini://".length()));
        SpaceHost host = SpaceHost.start(config(GridNetwork.loopback(tracker), args));
        if (!host.awaitRegistered(REGISTRATION_TIMEOUT)) {
            host.close();
            throw new IOException("timed out registering the space with tracker " + tracker);
        }
    }

    private static SpaceHostConfig config(GridNetwork network, String[] args) {
        if (args.length == 1) {
            return new SpaceHostConfig("bench", network, 0, 0);
        }
        var storage = new StorageConfig(
                Path.of(args[2]), Durability.valueOf(args[3]), Integer.parseInt(args[4]), StorageConfig.REPLACE_AFTER);
        return new SpaceHostConfig(args[1], network, 0, 0, false, storage);
    }
}
