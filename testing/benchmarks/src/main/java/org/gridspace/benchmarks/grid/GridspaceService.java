package org.gridspace.benchmarks.grid;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.gridspace.benchmarks.process.Supervised;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.Identity;
import org.gridspace.policy.PolicyLocator;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.host.SpaceNameTakenException;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.webui.GridSpaceDirectory;
import org.gridspace.webui.http.ConsoleServer;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;

/** Main class of the service processes of a Gridspace grid. They exit when standard input is closed. */
public final class GridspaceService {
    /** Differs from the clients' address, because traffic within one address is not encrypted. */
    private static final String DISTANT_ADDRESS = "127.0.0.2";

    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(60);

    private GridspaceService() {}

    /**
     * Runs a service. With the arguments {@code space DELAY_MILLIS}, it starts a tracker and a space, and prints the
     * tracker's address. With {@code worker TRACKER}, it starts a worker with one slot, and prints its sandbox level.
     * With {@code console TRACKER}, it starts a console, prints its address, and keeps reading the pages of jobs.
     */
    public static void main(String[] args) throws Exception {
        PrintStream out = System.out;
        Supervised.exitOnEndOfInput(out);
        if (args[0].equals("console")) {
            var spaces = new GridSpaceDirectory(GridNetwork.loopback(TrackerAddress.parse(args[1])));
            URI console = ConsoleServer.start(GridNetwork.LOOPBACK, 0, spaces, Identity.ANONYMOUS)
                    .uri();
            var page = new JobPageReader(console);
            page.refresh();
            out.println("@ready " + console);
            page.keepRefreshing();
        }
        String ready = args[0].equals("space")
                ? startSpace(Duration.ofMillis(Long.parseLong(args[1])))
                : startWorker(TrackerAddress.parse(args[1]));
        out.println("@ready " + ready);
        new CountDownLatch(1).await();
    }

    private static String startSpace(Duration delay) throws IOException, SpaceNameTakenException, InterruptedException {
        // A private group keeps the benchmark apart from any real grid on this machine.
        List<String> groups =
                List.of("gridspace-bench-" + ProcessHandle.current().pid());
        TrackerAddress tracker = TrackerServer.start(new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, groups, false))
                .address();
        String address = delay.isZero() ? GridNetwork.LOOPBACK : DISTANT_ADDRESS;
        SpaceHost host = SpaceHost.start(
                new SpaceHostConfig("bench", new GridNetwork(List.of(tracker), groups, address, false), 0));
        if (!delay.isZero()) {
            DelayProxy proxy = DelayProxy.start(
                    new InetSocketAddress(address, host.address().port()), delay);
            host.reachedAt(new HostPort(address, proxy.port()));
        }
        if (!host.awaitRegistered(REGISTRATION_TIMEOUT)) {
            throw new IOException("timed out registering the space with tracker " + tracker);
        }
        return tracker.toString();
    }

    private static String startWorker(TrackerAddress tracker) throws IOException, PolicyProblem, InterruptedException {
        WorkerNode worker = WorkerNode.start(WorkerConfig.of(GridNetwork.loopback(tracker), PolicyLocator.standard())
                .withSlots(1));
        if (!worker.awaitRegistered(REGISTRATION_TIMEOUT)) {
            throw new IOException("timed out registering the worker with tracker " + tracker);
        }
        return worker.sandboxLevel().toString();
    }
}
