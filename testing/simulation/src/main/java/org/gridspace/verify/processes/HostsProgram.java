package org.gridspace.verify.processes;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.host.StorageConfig;
import org.gridspace.server.replication.Durability;

/**
 * Main class of a process that runs several hosts, which saves starting a JVM for each. The hosts alternate between the
 * two durability modes and are killed together. The arguments are the tracker address, a data directory, and the name
 * and port of each space. Prints {@code READY} when all hosts are registered.
 */
public final class HostsProgram {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private HostsProgram() {}

    /** Starts the hosts and blocks forever. */
    public static void main(String[] args) throws Exception {
        PrintStream out = System.out;
        System.setOut(System.err);
        GridNetwork network = GridNetwork.loopback(TrackerAddress.parse(args[0]));
        List<SpaceHost> hosts = new ArrayList<>();
        for (int i = 2; i < args.length; i += 2) { // sequentially, because each host searches for free ports
            String name = args[i];
            Durability durability = hosts.size() % 2 == 0 ? Durability.ASYNC : Durability.FSYNC;
            var storage = new StorageConfig(Path.of(args[1]).resolve(name), durability, 1, StorageConfig.REPLACE_AFTER);
            hosts.add(
                    SpaceHost.start(new SpaceHostConfig(name, network, Integer.parseInt(args[i + 1]), false, storage)));
        }
        for (SpaceHost host : hosts) {
            if (!host.awaitLeader(TIMEOUT) || !host.awaitRegistered(TIMEOUT)) {
                throw new IOException(
                        "timed out waiting for a test host's space to elect a leader and register with the tracker");
            }
        }
        out.println("READY");
        new CountDownLatch(1).await();
    }
}
