package org.gridspace.benchmarks.peer;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.gridspace.benchmarks.client.ClientMain;
import org.gridspace.benchmarks.process.Child;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.benchmarks.process.ProcessorTime;
import org.gridspace.benchmarks.process.Supervised;
import org.gridspace.benchmarks.process.TemporaryFolder;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.server.replication.Durability;
import org.gridspace.tracker.TrackerServer;

/**
 * Our space kept on disk, with as many hosts as it has replicas, each a process of its own on the loopback address. The first one has
 * founded it and leads it, unless the machine was so busy that the others have elected another. Confined to one thread.
 */
public final class KeptSpace implements AutoCloseable {
    private static final String NAME = "bench";
    private static final Duration WHOLE_WITHIN = Duration.ofSeconds(90);
    private static final long LOOK_AGAIN_NANOS = Duration.ofMillis(50).toNanos();

    private final TemporaryFolder folder;
    private final Durability durability;
    private final int replicas;
    private final TrackerServer tracker;
    private final GridDiscovery discovery;
    private final List<Child> hosts = new ArrayList<>();
    private final List<ClientProcess> clients = new ArrayList<>();

    private KeptSpace(Durability durability, int replicas) throws IOException {
        this.folder = TemporaryFolder.create("gridspace-bench-kept");
        this.durability = durability;
        this.replicas = replicas;
        this.tracker = Servers.tracker();
        this.discovery = GridDiscovery.open(GridNetwork.loopback(tracker.address()));
    }

    /** Starts the hosts and waits until all of them keep the space. */
    public static KeptSpace start(Durability durability, int replicas) throws IOException, InterruptedException {
        var space = new KeptSpace(durability, replicas);
        try {
            for (int i = 0; i < replicas; i++) {
                space.hosts.add(space.host(i));
            }
            for (Child host : space.hosts) {
                Servers.ready(host);
            }
            space.awaitWhole();
            return space;
        } catch (IOException | InterruptedException | RuntimeException e) {
            space.close();
            throw e;
        }
    }

    private Child host(int number) throws IOException {
        String name = number == 0 ? NAME : NAME + "-" + number;
        return Child.start(
                "host " + name,
                JavaCommand.own(Servers.HEAP)
                        .run(
                                Supervised.class,
                                GridspaceServer.class.getName(),
                                "jini://" + tracker.address(),
                                name,
                                folder.path().resolve(name).toString(),
                                durability.name(),
                                String.valueOf(number == 0 ? replicas : 1)));
    }

    private void awaitWhole() throws IOException {
        long deadline = System.nanoTime() + WHOLE_WITHIN.toNanos();
        while (!isWhole()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException(
                        "the space hasn't " + replicas + " replicas after " + WHOLE_WITHIN.toSeconds() + " s");
            }
            LockSupport.parkNanos(LOOK_AGAIN_NANOS);
        }
    }

    private boolean isWhole() {
        return discovery.members().stream()
                .map(FoundMember::info)
                .filter(info ->
                        info.kind().equals(MemberInfo.SPACE) && info.name().equals(NAME))
                .anyMatch(
                        info -> info.attributes().getOrDefault("replicas", "1").equals(String.valueOf(replicas)));
    }

    /** Starts a client process; it ends with this. */
    public ClientProcess client() throws IOException {
        String address = "jini://" + tracker.address() + "/" + NAME;
        var client = new ClientProcess(
                Child.start("the space's client", JavaCommand.own().run(ClientMain.class, address)));
        clients.add(client);
        return client;
    }

    /** Ends the client processes. */
    public void endClients() {
        clients.forEach(ClientProcess::close);
        clients.clear();
    }

    /** Kills the process of the founder, with {@code SIGKILL}, and waits for its end. */
    public void killFounder() throws InterruptedException {
        hosts.get(0).kill();
    }

    /** Starts the founder again; returns when it is ready. */
    public void restartFounder() throws IOException, InterruptedException {
        hosts.set(0, host(0));
        Servers.ready(hosts.get(0));
    }

    /** The processor time of the founder's process so far. */
    public ProcessorTime founderTime() throws IOException {
        return ProcessorTime.ofTree(hosts.get(0).pid());
    }

    /** The processor time of all hosts and clients so far. */
    public ProcessorTime totalTime() throws IOException {
        return ProcessorTime.of(
                Stream.concat(hosts.stream().map(Child::pid), clients.stream().map(ClientProcess::pid))
                        .toList());
    }

    /** Ends all processes and removes what they have kept. */
    @Override
    public void close() {
        endClients();
        hosts.forEach(Child::close);
        discovery.close();
        tracker.close();
        folder.close();
    }
}
