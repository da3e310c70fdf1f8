package org.gridspace.benchmarks.peer;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Function;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.host.SpaceNameTakenException;

/**
 * Main class of the Gridspace server process in a benchmark, equivalent to {@code gridspace space}. The argument
 * is the lookup service to register with.
 */
public final class GridspaceServer {
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(20);

    private GridspaceServer() {}

    /** Starts the space and returns when it is registered. The space keeps running in the background. */
    public static void main(String[] args) throws IOException, SpaceNameTakenException, InterruptedException {
        start(args[0], network -> new SpaceHostConfig("bench", network, 0));
    }

    /** Starts a host, and waits until it is registered with the lookup service at a {@code jini://} address. */
    static SpaceHost start(String lookupService, Function<GridNetwork, SpaceHostConfig> config)
            throws IOException, SpaceNameTakenException, InterruptedException {
        System.setProperty("io.netty.leakDetection.level", "disabled"); // as the command does
        TrackerAddress tracker = TrackerAddress.parse(lookupService.substring("jini://".length()));
        SpaceHost host = SpaceHost.start(config.apply(GridNetwork.loopback(tracker)));
        if (!host.awaitRegistered(REGISTRATION_TIMEOUT)) {
            host.close();
            throw new IOException("timed out registering the space with tracker " + tracker);
        }
        return host;
    }
}
