package org.gridspace.server.host;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.gridspace.client.SpaceAddress;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.Marks;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.keys.Identity;
import org.gridspace.server.backup.RestoredSpaceState;
import org.gridspace.server.chunk.ChunkDirectory;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.server.replication.Durability;
import org.gridspace.server.replication.RaftHost;
import org.gridspace.server.replication.RaftHostConfig;
import org.gridspace.server.replication.ReplicaInvitationHandler;
import org.gridspace.server.replication.disk.CommandFormat;
import org.gridspace.server.replication.disk.HostDirectory;
import org.gridspace.server.replication.disk.SnapshotEngineLoader;
import org.gridspace.server.replication.log.RatisLog;
import org.gridspace.server.replication.log.ReplicaContext;
import org.gridspace.server.service.EngineFactory;
import org.gridspace.server.transaction.ParticipantAddressStore;
import org.gridspace.server.values.ValueFiles;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Manages the replicas in a host's data directory: the replica of the host's own space (the one that it created), and
 * the replicas that it stores for other hosts' spaces. Clients reach all of them on the port of the host's own space.
 * Thread-safe.
 */
final class ReplicaHost implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ReplicaHost.class.getName());

    private final GridNetwork network;
    private final @Nullable GridDiscovery discovery; // null if the host is alone
    private final StorageConfig storage;
    private final KeptSpaces kept;
    private final RaftHost raft;
    private final Map<UUID, HostedSpace> guests = new ConcurrentHashMap<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicBoolean ending = new AtomicBoolean();
    private final CompletableFuture<Exception> failure = new CompletableFuture<>();
    private final CompletableFuture<Void> withoutSpaces = new CompletableFuture<>();
    private volatile String clients = "";
    private volatile @Nullable UUID ownId;

    private ReplicaHost(
            GridNetwork network,
            @Nullable GridDiscovery discovery,
            StorageConfig storage,
            KeptSpaces kept,
            RaftHost raft) {
        this.network = network;
        this.discovery = discovery;
        this.storage = storage;
        this.kept = kept;
        this.raft = raft;
        raft.onDirectoryLost(failure::complete);
    }

    /**
     * Locks and opens the data directory.
     *
     * @param discovery null for a host that has no contact with other hosts, such as that inside a program
     * @throws IOException if another process uses the directory, or its contents are damaged
     */
    static ReplicaHost open(GridNetwork network, @Nullable GridDiscovery discovery, StorageConfig storage)
            throws IOException {
        RaftHostConfig config = RaftHostConfig.in(storage.directory(), storage.durability(), network.identity())
                .at(network.advertisedHost(), 0);
        SnapshotEngineLoader loader = (image, folder) ->
                EngineFactory.standard(Polling.DEFAULT).restore(image, new ValueFiles(folder, config.values()));
        RaftHostConfig chosen = storage.acceptsLoss() ? config.acceptingLoss() : config;
        RaftHost raft = discovery == null ? RaftHost.openAlone(chosen, loader) : RaftHost.open(chosen, loader);
        try {
            return new ReplicaHost(network, discovery, storage, KeptSpaces.in(storage.directory()), raft);
        } catch (IOException | RuntimeException e) {
            raft.close();
            throw e;
        }
    }

    /**
     * Returns the host's own space, which must have the given name. Creates a new one if there is none or the last one
     * was destroyed.
     */
    KeptSpaces.OwnSpace own(String name) throws IOException {
        boolean isNew = raft.spaces().isEmpty();
        return discovery == null
                ? kept.ofProgram(name, raft::isDestroyed, isNew)
                : kept.own(name, raft::isDestroyed, isNew, this::isProvisional);
    }

    /** The other replicas of a space would keep the old name. */
    private boolean isProvisional(UUID space, String name) throws IOException {
        return name.equals(storage.provisionalName()) && !HostDirectory.isReplicated(storage.directory(), space);
    }

    /** Returns whether the host has no contact with other hosts. Its space can then be served under any name. */
    boolean isAlone() {
        return discovery == null;
    }

    /** Stores the name of the host's own space. */
    void rename(String name) throws IOException {
        if (!isAlone()) {
            kept.rename(name);
        }
    }

    /** Starts restoring the host's own space. Its log must be created with {@link #restoredLog}. */
    KeptSpaces.OwnSpace begin(String name) throws IOException {
        askIfOwnSpaceIsDestroyed();
        return kept.begin(name, raft::isDestroyed, raft.spaces().isEmpty());
    }

    /** Deletes the replica of the host's own space if that space was destroyed while the host was down. */
    void askIfOwnSpaceIsDestroyed() throws IOException {
        UUID own = kept.storedOwnId();
        if (own != null) {
            raft.askIfDestroyed(own);
        }
    }

    /** Returns the log factory for the host's own space when it is restored from the given state. */
    CommandLog.Factory restoredLog(UUID id, RestoredSpaceState seed) {
        return (replica, thread, port) -> {
            raft.seedSpace(id, clientAddress(port), seed.image());
            kept.restored();
            seed.release();
            return ownLog(id).create(replica, thread, port);
        };
    }

    /** Returns the log factory for the host's own space. */
    CommandLog.Factory ownLog(UUID id) {
        return (replica, thread, port) -> {
            kept.ownPort(port, discovery == null);
            ownId = id;
            clients = clientAddress(port);
            ReplicaContext context = context(id, thread, replica);
            boolean isStored = raft.keeps(id);
            if (isStored) {
                raft.askIfReplaced(id, clients);
            }
            RatisLog log = isStored ? raft.reopen(context) : raft.create(context);
            log.requestReplicas(storage.replicas());
            return log;
        };
    }

    private String clientAddress(int port) {
        return HostPort.text(network.advertisedHost(), port);
    }

    private ReplicaContext context(UUID id, Executor thread, CommandLog.Replica replica) {
        return new ReplicaContext(
                id,
                thread,
                replica,
                CommandFormat.STANDARD,
                clients,
                level -> recordLevel(id, level),
                e -> failed(id, e));
    }

    /**
     * Records a space's new feature level. The level never decreases, so an older release that is started on this
     * directory must refuse at once without changing anything.
     */
    private void recordLevel(UUID id, int level) {
        try {
            if (kept.recordLevel(id, level)) {
                LOG.log(
                        Level.INFO,
                        "space " + id + " is at level " + level
                                + " now: hosts whose release lacks this feature level can no longer replicate it");
            }
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "cannot record in " + storage.directory() + " that space " + id + " requires feature level " + level
                            + "; the space keeps running, but do not start an older release on this directory",
                    e);
        }
    }

    /** Handles the failure of a replica. An I/O error stops the whole host, because all replicas share one disk. */
    private void failed(UUID id, Exception problem) {
        if (raft.isDestroyed(id)) {
            LOG.log(
                    Level.DEBUG,
                    "the replica of the destroyed space " + id + " has failed while it was closed",
                    problem);
        } else if (id.equals(ownId) || problem instanceof IOException) {
            failure.complete(problem);
        } else {
            LOG.log(
                    Level.ERROR,
                    "the replica of space " + id
                            + " on this host has stopped; its other replicas and this host's other spaces keep running",
                    problem);
        }
    }

    /** Calls the listener once, on a new thread, when the host can no longer store its data. */
    void onFailure(Consumer<Exception> listener) {
        failure.thenAcceptAsync(listener, task -> DaemonThreads.start("gridspace-failure", task));
    }

    /**
     * Starts serving other hosts' spaces: reopens the stored guest replicas and accepts new ones from now on.
     *
     * @param end ends the host's own space; called if its own space is destroyed through another host
     */
    void startGuestReplicas(SpaceServer own, Runnable end) {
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
                        "cannot reopen the replica of space " + guest.getValue() + " (" + guest.getKey()
                                + "); this host continues without serving it",
                        e);
            }
        }
        raft.allReopened();
        raft.invitations(new ReplicaInvitationHandler() {
            @Override
            public RatisLog invited(UUID space) throws IOException {
                return ReplicaHost.this.invited(own, space);
            }

            @Override
            public void destroyed(UUID space) {
                if (space.equals(ownId)) {
                    stopOnce(end);
                } else {
                    dropGuest(space);
                }
            }

            @Override
            public void removed(UUID space) {
                if (!space.equals(ownId)) {
                    raft.forget(space);
                    dropGuest(space);
                } else {
                    failure.complete(new HostReplacedException(own.address().name()));
                }
            }
        });
    }

    private void stopOnce(Runnable end) {
        if (!ending.getAndSet(true)) {
            LOG.log(Level.INFO, "an administrator destroyed this host's space");
            DaemonThreads.start("gridspace-destroyed", end);
        }
    }

    /** Closes a guest replica and removes it from the list of stored spaces. */
    private void dropGuest(UUID space) {
        HostedSpace guest = guests.remove(space);
        if (guest != null) {
            LOG.log(
                    Level.INFO,
                    "this host no longer stores a replica of space "
                            + guest.address().name());
            guest.close();
        }
        try {
            kept.removeGuest(space);
        } catch (IOException e) {
            LOG.log(
                    Level.DEBUG,
                    "cannot remove a space from the list of stored spaces; it will be removed at the next start",
                    e);
        }
        if (guests.isEmpty() && ending.get()) {
            withoutSpaces.complete(null);
        }
    }

    /** Runs an action on a new thread when the last guest replica has followed the host's own space, which was destroyed. */
    void whenLastGuestIsGone(Runnable action) {
        withoutSpaces.thenRunAsync(action, task -> DaemonThreads.start("gridspace-destroyed", task));
    }

    /**
     * Destroys a space that is stored here, on all of its hosts.
     *
     * @param server the server of the host's own space
     * @return whether the destruction has been recorded on disk
     */
    boolean destroy(UUID space, SpaceServer server) {
        boolean own = space.equals(ownId);
        ending.compareAndSet(false, own); // the caller ends the replica after all other hosts have been notified
        try {
            raft.destroy(space, () -> server.announceDestruction(space));
            return true;
        } catch (IOException e) {
            ending.compareAndSet(own, false);
            LOG.log(Level.ERROR, "cannot destroy space " + space + "; it keeps running with all its data", e);
            return false;
        }
    }

    /** Opens a log. */
    @FunctionalInterface
    private interface LogOpener {
        RatisLog open(ReplicaContext context) throws IOException;
    }

    private RatisLog invited(SpaceServer own, UUID space) throws IOException {
        Optional<String> name = nameOf(space);
        if (name.isEmpty()) {
            throw new IOException(
                    "space " + space
                            + " is not registered with any tracker that this host uses; give all of its hosts the same --tracker");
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
        LOG.log(Level.INFO, "this host now stores a replica of space " + name.get() + " (" + space + ")");
        return log.join();
    }

    private Optional<String> nameOf(UUID space) {
        return Objects.requireNonNull(discovery).spaces(MemberQuery.SPACES.withIds(List.of(space))).stream()
                .map(found -> found.address().name())
                .findFirst();
    }

    private HostedSpace start(SpaceServer own, UUID id, String name, LogOpener opening) throws IOException {
        CommandLog.Factory maker = (replica, thread, port) -> opening.open(context(id, thread, replica));
        var config = new SpaceServerConfig(
                name,
                network.host(),
                own.address().port(),
                id,
                ConnectionLimits.standard(),
                false,
                null,
                participants(id),
                network.identity());
        HostedSpace guest = HostedSpace.start(
                network,
                name,
                new HashMap<>(attributes()),
                marks(id),
                () -> {
                    if (destroy(id, own)) {
                        dropGuest(id);
                    }
                },
                registration -> own.startOnSamePort(config, maker, registration));
        guest.watchNameConflicts();
        return guest;
    }

    /** Returns the store for the address at which external transaction managers reach a space. */
    ParticipantAddressStore participants(UUID space) {
        return kept.participants(space);
    }

    /** Returns the store for the lookup attributes that administrators have added to a space. */
    Marks marks(UUID space) {
        return kept.marks(space);
    }

    /** Returns the descriptive attributes that are advertised for the spaces stored here. */
    Map<String, String> attributes() {
        String durability = storage.durability() == Durability.FSYNC ? "fsync" : "async";
        return isAlone()
                ? Map.of("durability", durability, KnownHosts.ALONE, "true")
                : Map.of("durability", durability);
    }

    /** Returns the identity with which this host connects. */
    Identity identity() {
        return network.identity();
    }

    /** Returns this host's Raft server. */
    RaftHost raft() {
        return raft;
    }

    /** Returns the {@code HOST:PORT} at which clients reach the replicas stored here. */
    String clients() {
        return clients;
    }

    /** Returns the addresses of the guest replicas. */
    List<SpaceAddress> guests() {
        return guests.values().stream().map(HostedSpace::address).toList();
    }

    /** Cancels the registrations of the guest replicas, so that clients move to the other replicas. */
    void unregisterGuests() {
        guests.values().forEach(HostedSpace::unregister);
    }

    /** Stops replication, and then closes the servers of the guest replicas. */
    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        deleteChunksIfNoSpaceRemains();
        raft.close();
        guests.values().forEach(HostedSpace::close);
        guests.clear();
    }

    /** The spaces of a host share their chunks, which otherwise expire only while it runs. */
    private void deleteChunksIfNoSpaceRemains() {
        try {
            Set<UUID> spaces = kept.names().keySet();
            if (!spaces.isEmpty() && spaces.stream().allMatch(raft::isDestroyed)) {
                ChunkDirectory.deleteKept(storage.directory().resolve(SpaceHost.CHUNK_DIRECTORY));
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot delete the chunks of the destroyed space in " + storage.directory(), e);
        }
    }
}
