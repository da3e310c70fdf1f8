package org.gridspace.server.host;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.Marks;
import org.gridspace.server.backup.Beginning;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.net.Limits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.server.replication.Durability;
import org.gridspace.server.replication.Invitations;
import org.gridspace.server.replication.RaftHost;
import org.gridspace.server.replication.RaftHostConfig;
import org.gridspace.server.replication.disk.CommandFormat;
import org.gridspace.server.replication.log.RatisLog;
import org.gridspace.server.replication.log.ReplicaContext;
import org.gridspace.server.service.Engines;
import org.gridspace.server.transaction.KeptPlace;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that a host keeps in its directory: that of its own space, and those of other hosts' spaces that it was asked to keep.
 * Clients find all of them at the port of the own one. Thread-safe.
 */
final class ReplicaHost implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ReplicaHost.class.getName());

    private final GridNetwork network;
    private final GridDiscovery discovery;
    private final Keeping keeping;
    private final KeptSpaces kept;
    private final RaftHost raft;
    private final Map<UUID, HostedSpace> guests = new ConcurrentHashMap<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicBoolean ending = new AtomicBoolean();
    private final CompletableFuture<Exception> failure = new CompletableFuture<>();
    private volatile String clients = "";
    private volatile @Nullable UUID ownId;

    private ReplicaHost(GridNetwork network, GridDiscovery discovery, Keeping keeping, KeptSpaces kept, RaftHost raft) {
        this.network = network;
        this.discovery = discovery;
        this.keeping = keeping;
        this.kept = kept;
        this.raft = raft;
    }

    /**
     * Takes the directory.
     *
     * @throws IOException if another process has it, or what is in it can't be trusted
     */
    static ReplicaHost open(GridNetwork network, GridDiscovery discovery, Keeping keeping) throws IOException {
        RaftHostConfig config =
                RaftHostConfig.in(keeping.directory(), keeping.durability()).at(network.advertisedHost(), 0);
        RaftHost raft = RaftHost.open(
                keeping.acceptsLoss() ? config.acceptingLoss() : config,
                image -> Engines.standard(Polling.DEFAULT).restore(image));
        try {
            return new ReplicaHost(network, discovery, keeping, KeptSpaces.in(keeping.directory()), raft);
        } catch (IOException | RuntimeException e) {
            raft.close();
            throw e;
        }
    }

    /** What is known of the own space of that name; a new one if the last one was destroyed. */
    KeptSpaces.Own own(String name) throws IOException {
        return kept.own(name, raft::isDestroyed, raft.spaces().isEmpty());
    }

    /** A new own space, which is to begin with a state: its log is {@link #restoredLog}. */
    KeptSpaces.Own begin(String name) throws IOException {
        return kept.begin(name, raft::isDestroyed);
    }

    /** The log of an own space that begins with this state. */
    CommandLog.Maker restoredLog(UUID id, Beginning beginning) {
        return (replica, thread, port) -> {
            raft.sow(id, place(port), beginning.image());
            kept.restored();
            return ownLog(id).make(replica, thread, port);
        };
    }

    /** The log of the own space. */
    CommandLog.Maker ownLog(UUID id) {
        return (replica, thread, port) -> {
            kept.ownPort(port);
            ownId = id;
            clients = place(port);
            ReplicaContext context = context(id, thread, replica);
            if (!raft.keeps(id)) {
                return raft.create(context);
            }
            raft.askIfReplaced(id, clients);
            return raft.reopen(context);
        };
    }

    private String place(int port) {
        return HostPort.text(network.advertisedHost(), port);
    }

    private ReplicaContext context(UUID id, Executor thread, CommandLog.Replica replica) {
        return new ReplicaContext(
                id, thread, replica, CommandFormat.STANDARD, clients, level -> risen(id, level), e -> failed(id, e));
    }

    /** There's no way back: an older release that is started here is to say so at once, and to leave everything as it is. */
    private void risen(UUID id, int level) {
        try {
            if (kept.risen(id, level)) {
                LOG.log(
                        Level.INFO,
                        "space " + id + " is at level " + level
                                + " from now on: all its hosts run a release that knows what is new, and hosts of older releases can't keep it any more");
            }
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    keeping.directory() + " doesn't say yet that it needs a release that knows level " + level,
                    e);
        }
    }

    /** All replicas here share a disk: if one can't be written, none can. */
    private void failed(UUID id, Exception problem) {
        if (id.equals(ownId) || problem instanceof IOException) {
            failure.complete(problem);
        } else {
            LOG.log(Level.ERROR, "the replica of space " + id + " can't go on", problem);
        }
    }

    /** Has a thread of its own call this, once, when the host can't keep what it has to. */
    void onFailure(Consumer<Exception> listener) {
        failure.thenAcceptAsync(listener, task -> start("gridspace-failure", task));
    }

    private static void start(String name, Runnable task) {
        var thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Serves other hosts' spaces beside the own one: those that were kept before, and those that it is asked for from here on.
     *
     * @param end ends the host, when its own space was destroyed elsewhere
     */
    void welcomeGuests(SpaceServer own, Runnable end) {
        for (Map.Entry<UUID, String> guest : kept.guests().entrySet()) {
            try {
                if (raft.isDestroyed(guest.getKey()) || !raft.keeps(guest.getKey())) {
                    kept.removeGuest(guest.getKey());
                    continue;
                }
                guests.put(guest.getKey(), start(own, guest.getKey(), guest.getValue(), raft::reopen));
            } catch (IOException e) {
                LOG.log(
                        Level.ERROR,
                        "the replica of space " + guest.getValue() + " (" + guest.getKey() + ") isn't kept on",
                        e);
            }
        }
        raft.allReopened();
        raft.invitations(new Invitations() {
            @Override
            public RatisLog invited(UUID space) throws IOException {
                return ReplicaHost.this.invited(own, space);
            }

            @Override
            public void destroyed(UUID space) {
                if (space.equals(ownId)) {
                    endOnce(end);
                } else {
                    dismiss(space);
                }
            }

            @Override
            public void removed(UUID space) {
                if (!space.equals(ownId)) {
                    raft.forget(space);
                    dismiss(space);
                } else {
                    failure.complete(new HostReplaced(own.address().name()));
                }
            }
        });
    }

    private void endOnce(Runnable end) {
        if (!ending.getAndSet(true)) {
            LOG.log(Level.INFO, "this host's space was destroyed by an administrator: the host ends");
            start("gridspace-destroyed", end);
        }
    }

    /** Keeps a space no longer. */
    private void dismiss(UUID space) {
        HostedSpace guest = guests.remove(space);
        if (guest != null) {
            LOG.log(Level.INFO, "keeps no replica of space " + guest.address().name() + " any more");
            guest.close();
        }
        try {
            kept.removeGuest(space);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "it is forgotten at the next start", e);
        }
    }

    /**
     * Destroys a space that is kept here, on all hosts.
     *
     * @return whether that's certain now
     */
    boolean destroy(UUID space) {
        boolean own = space.equals(ownId);
        ending.compareAndSet(false, own); // whoever destroys the own space ends the host when all others have been told
        try {
            raft.destroy(space);
            return true;
        } catch (IOException e) {
            ending.compareAndSet(own, false);
            LOG.log(Level.ERROR, "space " + space + " isn't destroyed", e);
            return false;
        }
    }

    /** Opens a log. */
    @FunctionalInterface
    private interface LogOpening {
        RatisLog open(ReplicaContext context) throws IOException;
    }

    private RatisLog invited(SpaceServer own, UUID space) throws IOException {
        Optional<String> name = nameOf(space);
        if (name.isEmpty()) {
            throw new IOException("no tracker knows the space " + space);
        }
        var log = new CompletableFuture<RatisLog>();
        kept.addGuest(space, name.get());
        try {
            HostedSpace guest = start(own, space, name.get(), context -> {
                log.complete(raft.join(context));
                return log.join();
            });
            HostedSpace earlier = guests.put(space, guest);
            if (earlier != null) {
                earlier.close();
            }
        } catch (IOException | RuntimeException e) {
            kept.removeGuest(space);
            throw e;
        }
        LOG.log(Level.INFO, "keeps a replica of space " + name.get() + " (" + space + ")");
        return log.join();
    }

    private Optional<String> nameOf(UUID space) {
        return discovery.spaces().stream()
                .map(found -> found.address())
                .filter(address -> address.spaceId().equals(space))
                .map(address -> address.name())
                .findFirst();
    }

    private HostedSpace start(SpaceServer own, UUID id, String name, LogOpening opening) throws IOException {
        CommandLog.Maker maker = (replica, thread, port) -> opening.open(context(id, thread, replica));
        var config = new SpaceServerConfig(
                name, network.host(), own.address().port(), id, Limits.standard(), false, null, participants(id));
        HostedSpace guest = HostedSpace.start(
                network,
                name,
                attributes(),
                marks(id),
                () -> destroy(id),
                presence -> own.startBeside(config, maker, presence));
        guest.defendName();
        return guest;
    }

    /** Remembers where other transaction managers find a space that is kept here. */
    KeptPlace participants(UUID space) {
        return kept.participants(space);
    }

    /** Remembers what administrators have added to the attributes of a space that is kept here. */
    Marks marks(UUID space) {
        return kept.marks(space);
    }

    /** What people are told about the spaces kept here. */
    Map<String, String> attributes() {
        return new HashMap<>(Map.of("durability", keeping.durability() == Durability.FSYNC ? "fsync" : "async"));
    }

    /** This host as others know it. */
    RaftHost raft() {
        return raft;
    }

    /** Where clients find the replicas kept here: HOST:PORT. */
    String clients() {
        return clients;
    }

    /** The replicas of other hosts' spaces. */
    List<SpaceAddress> guests() {
        return guests.values().stream().map(HostedSpace::address).toList();
    }

    /** Lets clients look elsewhere, for the other replicas to take over. */
    void leave() {
        guests.values().forEach(HostedSpace::leave);
    }

    /** Ends the replication; servers are closed afterwards. */
    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        raft.close();
        guests.values().forEach(HostedSpace::close);
        guests.clear();
    }
}
