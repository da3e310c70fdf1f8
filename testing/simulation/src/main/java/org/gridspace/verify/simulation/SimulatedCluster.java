package org.gridspace.verify.simulation;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.session.SpaceRoutes;
import org.gridspace.keys.Identity;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.verify.history.HistoryRecorder;
import org.gridspace.wire.ReplicaEndpoint;

/** The hosts of a simulated space, the faults that they can suffer, and the machines that connect to them. */
final class SimulatedCluster implements SimulatedNetwork {
    private static final String NETWORK = "10.0.0.";
    private static final int PORT = 4711;

    private final SimulationKernel kernel;
    private final HistoryRecorder recorder;
    private final SimulatedConsensus consensus;
    private final List<SimulatedHost> hosts;
    private final Map<UUID, SimulatedMachine> machines = new LinkedHashMap<>();
    /** No replica restarts before this time. */
    private long downUntilMillis;

    SimulatedCluster(
            SimulationKernel kernel,
            HistoryRecorder recorder,
            SimulatedConsensus consensus,
            EngineLimits limits,
            int replicas) {
        this.kernel = kernel;
        this.recorder = recorder;
        this.consensus = consensus;
        this.hosts = IntStream.range(0, replicas)
                .mapToObj(number -> new SimulatedHost(kernel, consensus, limits, number))
                .toList();
    }

    List<SimulatedHost> hosts() {
        return hosts;
    }

    SimulatedHost someHost() {
        return hosts.get(kernel.below(hosts.size()));
    }

    private List<SimulatedHost> up() {
        return hosts.stream().filter(SimulatedHost::isUp).toList();
    }

    /** Returns whether all hosts are up, and one of them leads and serves clients. */
    boolean isServing() {
        return up().size() == hosts.size()
                && hosts.stream()
                        .anyMatch(host ->
                                consensus.isLedBy(host.log()) && host.service().isOpen());
    }

    /** Starts all hosts, and makes the first one the leader. */
    void start() {
        ClientLogFilter.install();
        hosts.forEach(SimulatedHost::start);
        consensus.elect(hosts.get(0).log());
    }

    /** Terminates all simulated threads and removes the state that the client library keeps for the simulated processes. */
    void end() {
        kernel.scheduler().end();
        machines.values().forEach(SimulatedMachine::kill);
        try {
            machines.values().forEach(SimulatedMachine::finish);
        } finally {
            machines.keySet().forEach(identity -> {
                SpaceRoutes.unregisterSimulated(identity);
                SpaceClients.forget(identity);
            });
        }
    }

    // The network

    /** Returns a proxy of the space for use on the given machine. */
    RemoteSpace spaceFor(SimulatedMachine machine) {
        var identity = new UUID(kernel.bits(), kernel.bits());
        machines.put(identity, machine);
        SpaceRoutes.registerSimulated(identity, machine);
        List<SpaceAddress.Replica> replicas = new ArrayList<>();
        hosts.forEach(host -> replicas.add(new SpaceAddress.Replica(NETWORK + host.number(), PORT)));
        String first = replicas.get(kernel.below(replicas.size())).host();
        return new RemoteSpace(
                new SpaceAddress(first, PORT, identity, "simulated", replicas), null, Identity.ANONYMOUS);
    }

    @Override
    public boolean connect(SimulatedConnection link, InetSocketAddress address) {
        int number = address.getAddress().getAddress()[3];
        return hosts.get(number).accept(link, this::places);
    }

    /** Returns the replica addresses. The leader is marked only some of the time. */
    private List<ReplicaEndpoint> places() {
        boolean known = kernel.percent(70);
        return hosts.stream()
                .map(host -> new ReplicaEndpoint(
                        NETWORK + host.number(), PORT, known && host.isUp() && consensus.isLedBy(host.log())))
                .toList();
    }

    // Faults

    /** Restarts all replicas that are down. */
    void startAll() {
        downUntilMillis = 0;
        hosts.stream().filter(host -> !host.isUp()).forEach(SimulatedHost::start);
        electRandomLeader();
    }

    /** Kills all replicas, and restarts them after the given time. */
    void takeAllDown(long millis) {
        downUntilMillis = kernel.nowMillis() + millis;
        up().forEach(this::kill);
        kernel.inMillis(millis, this::startAll);
    }

    private void electRandomLeader() {
        List<SimulatedHost> up = up();
        if (consensus.leader() == null && 2 * up.size() > hosts.size()) {
            consensus.elect(up.get(kernel.below(up.size())).log());
        }
    }

    private void electSoon() {
        kernel.inMillis(kernel.between(1, 300), this::electRandomLeader);
    }

    /**
     * Deposes the leader, which may not notice that for a while.
     *
     * @param cutSome breaks some connections in that case, so that some clients find the new leader while others stay
     */
    void depose(Runnable cutSome) {
        SimulatedLog old = consensus.leader();
        if (old == null) {
            return;
        }
        consensus.depose();
        boolean unaware = kernel.percent(50);
        kernel.inMillis(kernel.between(0, unaware ? 3_000 : 50), () -> {
            if (!consensus.isLedBy(old) && !old.isClosed()) {
                old.follow();
            }
        });
        electSoon();
        if (unaware) {
            kernel.inMillis(kernel.between(1, 400), cutSome);
        }
    }

    void killReplica() {
        List<SimulatedHost> up = up();
        if (!up.isEmpty()) {
            kill(up.get(kernel.below(up.size())));
            electSoon();
        }
    }

    private void kill(SimulatedHost host) {
        recorder.note("replica " + host.number() + " is killed");
        host.kill();
        kernel.inMillis(kernel.between(20, 1_500), () -> {
            if (!host.isUp() && kernel.nowMillis() >= downUntilMillis) {
                recorder.note("replica " + host.number() + " starts");
                host.start();
                electSoon();
            }
        });
    }

    void killAll() {
        up().forEach(this::kill);
        electSoon();
    }

    void saveSnapshot() {
        List<SimulatedHost> up = up();
        if (!up.isEmpty()) {
            SimulatedHost host = up.get(kernel.below(up.size()));
            recorder.note("replica " + host.number() + " writes a snapshot to its disk");
            host.save();
        }
    }

    /** Installs another replica's snapshot on a follower that lags behind. */
    void installSnapshot() {
        List<SimulatedHost> up = up();
        for (SimulatedHost host : up) {
            for (SimulatedHost other : up) {
                if (!host.log().believesItLeads()
                        && host.log().applied() < other.log().applied()) {
                    recorder.note("replica " + host.number() + " installs a snapshot from replica " + other.number());
                    host.install(other);
                    return;
                }
            }
        }
    }

    /** Kills all replicas, and discards up to the given number of the most recent commands. */
    void loseTail(int mostCommands) {
        up().forEach(this::kill);
        consensus.loseTail(kernel.below(mostCommands + 1));
        hosts.forEach(SimulatedHost::discardSnapshotOfLostCommands);
        electSoon();
    }
}
