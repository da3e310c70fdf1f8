package org.gridspace.verify.processes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.server.host.KnownHosts;
import org.gridspace.verify.client.DoomedProgram;

/**
 * A tracker and a group of hosts for outage tests, with one space per host. The group is either three processes that
 * replicate each other's spaces, or one process with several unreplicated hosts. Confined to one thread.
 */
final class HostGroup {
    private static final List<String> JVM_OPTIONS = List.of("-Xmx128m", "-XX:TieredStopAtLevel=1");

    /** Number of unreplicated hosts that share one process. */
    private static final int HOSTS_PER_PROCESS = 10;

    private final RunContext context;
    private final String name;
    private final int size;
    private final long leaseMillis;
    private final List<ManagedProcess> hosts = new ArrayList<>();
    private final Map<String, Integer> portsBySpace = new LinkedHashMap<>();
    private String tracker = "";
    private int doomed;

    /**
     * Creates a group without starting any process.
     *
     * @param size the number of replicas of each space, 1 or 3
     */
    HostGroup(RunContext context, String name, int size, long leaseMillis) {
        this.context = context;
        this.name = name;
        this.size = size;
        this.leaseMillis = leaseMillis;
    }

    /** Starts the tracker and the hosts, and returns the spaces once each has all its replicas. */
    List<OutageSpaceClient> start(StablePorts ports) throws IOException, InterruptedException {
        for (int number = 1; number <= (size == 1 ? HOSTS_PER_PROCESS : size); number++) {
            portsBySpace.put(name + "-" + number, ports.next());
        }
        tracker = ProcessCluster.awaitAddress(program(name + "-tracker", "tracker", "--port=0", "--http=0"));
        startHosts();
        try (GridDiscovery discovery = GridDiscovery.open(GridNetwork.loopback(TrackerAddress.parse(tracker)))) {
            ProcessCluster.await(
                    "each space of " + name + " has " + size + " replicas", () -> allSpacesReplicated(discovery));
            return discovery.spaces().stream()
                    .map(space -> new OutageSpaceClient(space.address(), leaseMillis))
                    .toList();
        }
    }

    private boolean allSpacesReplicated(GridDiscovery discovery) {
        long whole = discovery.members().stream()
                .map(FoundMember::info)
                .filter(info -> info.kind().equals(MemberInfo.SPACE))
                .filter(info -> KnownHosts.replicas(info) == size)
                .count();
        return whole == portsBySpace.size();
    }

    /** Starts or restarts the hosts and waits until all are ready. */
    void startHosts() throws IOException, InterruptedException {
        hosts.clear();
        if (size == 1) {
            hosts.add(manyHosts());
        } else {
            for (String space : portsBySpace.keySet()) {
                hosts.add(host(space));
            }
        }
        List<CompletableFuture<String>> ready =
                hosts.stream().map(host -> host.line("READY")).toList();
        for (CompletableFuture<String> one : ready) {
            ProcessCluster.await(one);
        }
    }

    private ManagedProcess host(String space) throws IOException {
        return program(
                space,
                "space",
                space,
                "--tracker=" + tracker,
                "--port=" + portsBySpace.get(space),
                "--data=" + data().resolve(space),
                "--replicas=" + size,
                "--verbose");
    }

    private ManagedProcess manyHosts() throws IOException {
        List<String> arguments = new ArrayList<>(List.of(HostsProgram.class.getName(), tracker, data().toString()));
        portsBySpace.forEach((space, port) -> arguments.addAll(List.of(space, port.toString())));
        return program(name + "-hosts", arguments);
    }

    private Path data() {
        return context.folder().resolve("data");
    }

    private ManagedProcess program(String processName, String... arguments) throws IOException {
        List<String> all = Stream.concat(Stream.of("org.gridspace.console.Gridspace"), Stream.of(arguments))
                .toList();
        return program(processName, all);
    }

    private ManagedProcess program(String processName, List<String> arguments) throws IOException {
        return context.start(processName, context.release().testProgramCommand(), JVM_OPTIONS, arguments);
    }

    /** Kills all hosts with SIGKILL. */
    void kill() throws IOException, InterruptedException {
        hosts.forEach(host -> host.process().destroyForcibly()); // signal all of them before waiting
        for (ManagedProcess host : hosts) {
            host.kill();
        }
    }

    /**
     * Starts a client process and returns it once it has taken all entries of these spaces without acknowledging them.
     */
    ManagedProcess startUnacknowledgingClient(List<OutageSpaceClient> spaces) throws IOException, InterruptedException {
        String processName = name + "-doomed" + ++doomed;
        List<String> arguments =
                new ArrayList<>(List.of(DoomedProgram.class.getName(), tracker, Long.toString(leaseMillis)));
        spaces.forEach(space -> arguments.add(space.name()));
        ManagedProcess client = program(processName, arguments);
        ProcessCluster.await(client.line("TAKEN"));
        return client;
    }

    @Override
    public String toString() {
        return size == 1 ? HOSTS_PER_PROCESS + " unreplicated hosts" : size + " replicated hosts";
    }
}
