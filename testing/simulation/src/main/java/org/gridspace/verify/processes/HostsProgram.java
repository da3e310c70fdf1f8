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
import org.gridspace.server.host.Keeping;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.replication.Durability;

/**
 * Several hosts in one process, which are killed with it, of both durabilities in turn: what most of them cost is the start of a JVM. Arguments: the tracker, a folder, and the names of their
 * spaces. It says READY when all are registered.
 */
public final class HostsProgram {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private HostsProgram() {}

    /** Never returns. */
    public static void main(String[] args) throws Exception {
        PrintStream told = System.out;
        System.setOut(System.err);
        GridNetwork network = GridNetwork.loopback(TrackerAddress.parse(args[0]));
        List<SpaceHost> hosts = new ArrayList<>();
        for (String name : List.of(args).subList(2, args.length)) { // one after the other: each looks for free ports
            Durability durability = hosts.size() % 2 == 0 ? Durability.ASYNC : Durability.FSYNC;
            var keeping = new Keeping(Path.of(args[1]).resolve(name), durability, 1, Keeping.REPLACE_AFTER);
            hosts.add(SpaceHost.start(new SpaceHostConfig(name, network, 0, 0, false, keeping)));
        }
        for (SpaceHost host : hosts) {
            if (!host.awaitLed(PATIENCE) || !host.awaitRegistered(PATIENCE)) {
                throw new IOException("a host isn't registered");
            }
        }
        told.println("READY");
        new CountDownLatch(1).await();
    }
}
