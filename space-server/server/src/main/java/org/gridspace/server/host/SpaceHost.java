package org.gridspace.server.host;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.gridspace.access.Right;
import org.gridspace.client.SpaceAddress;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.Marks;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.ServicePort;
import org.gridspace.server.access.SpaceAccessControl;
import org.gridspace.server.backup.RestoredSpaceState;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.log.MemoryLog;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.LocalReplica;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.server.replication.ReplicaCatchUp;
import org.gridspace.server.replication.disk.DuplicateHostException;
import org.gridspace.server.replication.disk.StorageDamagedException;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.transaction.ParticipantAddressStore;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Hosts a space: serves its clients, registers it with every tracker of the network, offers its proxy for download, and
 * accepts admin calls ({@code RemoteSpace.getAdmin}). Thread-safe.
 *
 * <p>A name must be unique among the running spaces in the network's lookup groups. The name is checked before and
 * after the space registers. If two spaces with the same name start at the same time, the one that registered later
 * fails. Two such spaces may also discover each other only after startup, because no tracker was available or two
 * networks were joined. Both then keep running, and {@link NameConflictResolver} decides which one is advertised under
 * another name.
 */
public final class SpaceHost implements AutoCloseable {
    /** The subdirectory of the data directory that stores the chunks of large values. */
    static final String CHUNK_DIRECTORY = "pieces";

    private static final Logger LOG = System.getLogger(SpaceHost.class.getName());

    /** The time for which the name check waits for a tracker or for other replicas that may be down. */
    private static final Duration ABSENT_TIMEOUT = Duration.ofMillis(1_500);

    /** The time for which the name check waits for a tracker or a registration that is only slow. */
    private static final Duration BUSY_TIMEOUT = Duration.ofSeconds(15);

    private final SpaceAddress address;
    private final HostedSpace space;
    private final Deque<CloseStep> closeSteps;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final @Nullable ReplicaHost replicas;
    private volatile @Nullable Exception failure;
    private volatile @Nullable ReplicaReconciler reconciler;
    private volatile boolean isStopping;
    private volatile boolean isDestroyed;

    /** One step of the shutdown. */
    private interface CloseStep {
        void close() throws IOException;
    }

    private SpaceHost(HostedSpace space, @Nullable ReplicaHost replicas, Deque<CloseStep> closeSteps) {
        this.space = space;
        this.address = space.address();
        this.replicas = replicas;
        this.closeSteps = closeSteps;
    }

    /**
     * Starts a host. It is listening when this method returns, and registers as soon as it leads its space and a
     * tracker responds. Its stored replicas have then caught up with their leaders, as far as {@link ReplicaCatchUp}
     * waits for that.
     *
     * @throws SpaceNameTakenException if another running space has the name; all resources are then released
     * @throws IOException if the stored data is damaged, or the host cannot listen; a {@link java.net.BindException}
     *     names the host and port that are in use
     */
    public static SpaceHost start(SpaceHostConfig config) throws IOException, SpaceNameTakenException {
        return start(config, (RestoredSpaceState) null);
    }

    /**
     * Starts a host like {@link #start(SpaceHostConfig)}, optionally restoring its space.
     *
     * @param seed the initial state, or null to start empty or from the data directory
     */
    public static SpaceHost start(SpaceHostConfig config, @Nullable RestoredSpaceState seed)
            throws IOException, SpaceNameTakenException {
        MemberCredentials keys = config.network().identity().credentials();
        if (keys != null && !keys.member().serves() && !config.network().isLoopback()) {
            throw new PolicyDenied(
                    keys.member()
                            + " may not host a space for other members; that requires the role host. Join with a token from `gridspace keys issue NAME --role host`");
        }
        Deque<CloseStep> closeSteps = new ArrayDeque<>();
        try {
            GridDiscovery discovery = GridDiscovery.open(config.network());
            closeSteps.push(discovery::close);
            Future<Boolean> tracker = seekTracker(discovery);
            ReplicaHost replicas = replicas(config, discovery, closeSteps);
            KeptSpaces.OwnSpace own = own(config.name(), replicas, seed);

            boolean trackerUp = tracker.get();
            if (trackerUp) {
                requireNoRival(discovery, config.name(), own.id(), replicas);
            }
            if (replicas != null) {
                replicas.rename(config.name());
            }
            SpaceHost host = start(config, own, log(own.id(), replicas, seed), replicas, closeSteps);
            if (trackerUp && host.awaitRegistered(needsOtherHosts(config) ? ABSENT_TIMEOUT : BUSY_TIMEOUT)) {
                StartupNameCheck.requireFirst(
                        discovery, host.address, config.network().identity());
            }
            host.space.server().setAccepting(true);
            host.space.watchNameConflicts();
            if (replicas != null) {
                replicas.startGuestReplicas(host.space.server(), host::closeAsDestroyed);
                replicas.onFailure(host::fail);
            }
            if (replicas != null && !replicas.isAlone()) {
                startReplication(config, replicas, discovery, host);
                ReplicaCatchUp.await(replicas.raft());
            } else {
                discovery.close();
            }
            return host;
        } catch (IOException | SpaceNameTakenException | RuntimeException e) {
            close(closeSteps);
            throw e;
        } catch (ExecutionException e) {
            close(closeSteps);
            throw new IOException("the search for a tracker failed", e.getCause());
        } catch (InterruptedException e) {
            close(closeSteps);
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while starting the host", e);
        }
    }

    private static boolean needsOtherHosts(SpaceHostConfig config) throws IOException {
        StorageConfig storage = config.storage();
        return storage != null && ProgramDataFolder.isReplicated(storage.directory());
    }

    /** Checks that no other space has the name, and that no other process has this host's identity. */
    private static void requireNoRival(GridDiscovery discovery, String name, UUID id, @Nullable ReplicaHost replicas)
            throws IOException, SpaceNameTakenException {
        try {
            StartupNameCheck.requireFree(discovery, name, id);
        } catch (SpaceNameTakenException e) {
            if (replicas != null) { // the other space may be the successor of this one
                replicas.askIfOwnSpaceIsDestroyed();
            }
            throw e;
        }
        if (replicas != null) {
            replicas.raft()
                    .requireNoDuplicate(KnownHosts.withIds(
                            discovery, List.of(replicas.raft().id())));
        }
    }

    /**
     * Hosts a space that is already running: registers it with the trackers of a private network, in which
     * its name is unique, and accepts admin calls. Closing the host also closes the server.
     *
     * @throws IOException if the host cannot listen; the server then keeps running
     */
    public static SpaceHost adopt(SpaceServer server, GridNetwork network) throws IOException {
        var config = new SpaceHostConfig(
                server.address().name(), network, server.address().port());
        Deque<CloseStep> closeSteps = new ArrayDeque<>();
        try {
            return start(config, server.address().spaceId(), Map.of(), null, closeSteps, registration -> {
                registration.opened();
                return server;
            });
        } catch (IOException | RuntimeException e) {
            close(closeSteps);
            throw e;
        }
    }

    /**
     * Checks in the background whether a tracker responds. The first query takes as long as opening the stored data, so
     * both run in parallel.
     */
    private static Future<Boolean> seekTracker(GridDiscovery discovery) {
        var search = new FutureTask<>(() -> {
            boolean answers = discovery.awaitTracker(new WaitLimit(BUSY_TIMEOUT, ABSENT_TIMEOUT, ABSENT_TIMEOUT));
            if (answers) {
                discovery.spaces(MemberQuery.SPACES.sample(1));
            }
            return answers;
        });
        DaemonThreads.start("gridspace-tracker-search", search);
        return search;
    }

    private static @Nullable ReplicaHost replicas(
            SpaceHostConfig config, GridDiscovery discovery, Deque<CloseStep> closeSteps) throws IOException {
        StorageConfig storage = config.storage();
        if (storage == null) {
            return null;
        }
        if (storage.isDefault()) {
            DataFolders.prepareDefault(storage.directory());
        }
        boolean isAlone = storage.isDefault() && !ProgramDataFolder.isReplicated(storage.directory());
        ReplicaHost replicas = ReplicaHost.open(config.network(), isAlone ? null : discovery, storage);
        closeSteps.push(replicas::close);
        return replicas;
    }

    private static KeptSpaces.OwnSpace own(
            String name, @Nullable ReplicaHost replicas, @Nullable RestoredSpaceState seed) throws IOException {
        if (replicas == null) {
            return new KeptSpaces.OwnSpace(UUID.randomUUID(), 0);
        }
        return seed == null ? replicas.own(name) : replicas.begin(name);
    }

    private static CommandLog.Factory log(UUID id, @Nullable ReplicaHost replicas, @Nullable RestoredSpaceState seed) {
        if (replicas != null) {
            return seed == null ? replicas.ownLog(id) : replicas.restoredLog(id, seed);
        }
        return (replica, thread, port) -> {
            if (seed != null) {
                seed.restore(replica);
            }
            return new MemoryLog(replica);
        };
    }

    private static SpaceHost start(
            SpaceHostConfig config,
            KeptSpaces.OwnSpace own,
            CommandLog.Factory log,
            @Nullable ReplicaHost replicas,
            Deque<CloseStep> closeSteps)
            throws IOException {
        ParticipantAddressStore participants =
                replicas == null ? ParticipantAddressStore.none() : replicas.participants(own.id());
        return start(
                config,
                own.id(),
                Map.of(StartupNameCheck.STARTING, "true"),
                replicas,
                closeSteps,
                registration -> serve(config, own, participants, log, registration));
    }

    private static SpaceHost start(
            SpaceHostConfig config,
            UUID id,
            Map<String, String> firstAttributes,
            @Nullable ReplicaHost replicas,
            Deque<CloseStep> closeSteps,
            HostedSpace.ServerStarter server)
            throws IOException {
        Map<String, String> attributes =
                new HashMap<>(replicas == null ? Map.of("durability", "memory") : replicas.attributes());
        attributes.putAll(firstAttributes);
        StorageConfig storage = config.storage();
        if (storage != null && storage.replicas() > 1) {
            attributes.put(ReplicaReconciler.WANTED, Integer.toString(storage.replicas()));
        }

        var started = new CompletableFuture<SpaceHost>();
        HostedSpace space = HostedSpace.start(
                config.network(),
                config.name(),
                attributes,
                replicas == null ? Marks.none() : replicas.marks(id),
                () -> started.join().destroy(),
                server);
        closeSteps.push(space::close);
        String place = HostPort.text(space.address().host(), space.address().port());
        LOG.log(Level.INFO, "Space " + config.name() + " (" + id + ") at " + place); // `verify processes` reads this
        var host = new SpaceHost(space, replicas, closeSteps);
        if (replicas != null) {
            closeSteps.push(replicas::close); // while the space's thread is still running
            closeSteps.push(space::unregister);
        }
        started.complete(host);
        return host;
    }

    /** Destroys the space, deleting its data on all hosts. */
    private void destroy() {
        if (replicas == null) {
            space.server().announceDestruction(address.spaceId());
        } else if (!replicas.destroy(address.spaceId(), space.server())) {
            return;
        }
        closeAsDestroyed();
    }

    /** Stops this host, but not before its replicas of other spaces are gone too. */
    private void closeAsDestroyed() {
        synchronized (closeSteps) {
            isDestroyed = true;
            if (isStopping || replicas == null || replicas.guests().isEmpty()) {
                close();
                return;
            }
            space.discard();
            LOG.log(Level.INFO, "this host keeps running for its replicas of other spaces");
            replicas.whenLastGuestIsGone(this::close);
        }
    }

    private static SpaceServer serve(
            SpaceHostConfig config,
            KeptSpaces.OwnSpace own,
            ParticipantAddressStore participants,
            CommandLog.Factory log,
            LeaderRegistration registration)
            throws IOException {
        String host = config.network().host();
        StorageConfig storage = config.storage();
        // A node starts on loopback, and must not carry that random port into the grid that it joins.
        boolean usesUsualPort =
                storage != null && storage.isDefault() && !config.network().isLoopback();
        if (config.port() == 0 && own.port() != 0 && !usesUsualPort) {
            try {
                return serve(config, own.id(), own.port(), participants, log, registration);
            } catch (BindException e) {
                LOG.log(
                        Level.WARNING,
                        "port " + own.port() + ", on which the space served clients last time, is in"
                                + " use; listening on another port instead");
            }
        }
        try {
            return ServicePort.SPACE.bind(
                    InetAddress.getByName(host),
                    config.port(),
                    port -> serve(config, own.id(), port, participants, log, registration));
        } catch (BindException e) {
            throw ServicePort.taken(host, config.port(), e);
        }
    }

    private static SpaceServer serve(
            SpaceHostConfig config,
            UUID id,
            int port,
            ParticipantAddressStore participants,
            CommandLog.Factory log,
            LeaderRegistration registration)
            throws IOException {
        StorageConfig storage = config.storage();
        var server = new SpaceServerConfig(
                config.name(),
                config.network().host(),
                port,
                id,
                ConnectionLimits.standard(),
                config.callsListeners(),
                storage == null ? null : storage.directory().resolve(CHUNK_DIRECTORY),
                participants,
                config.network().identity());
        SpaceServer started = SpaceServer.start(server, log, registration);
        started.setAccepting(false); // a space that may still lose its name must confirm no write
        return started;
    }

    /** Starts accepting replicas of other hosts' spaces, and finding hosts for the replicas of this host's space. */
    private static void startReplication(
            SpaceHostConfig config, ReplicaHost replicas, GridDiscovery discovery, SpaceHost host) {
        StorageConfig storage = Objects.requireNonNull(config.storage());
        var peer = new HostPeer(replicas.raft().id(), replicas.raft().address(), replicas.clients());
        var sign = new HostAdvertisement(discovery, config.name(), peer, storage.directory());
        ReplicaReconciler reconciler = ReplicaReconciler.start(
                replicas,
                discovery,
                host.address,
                storage,
                sign,
                (space, other) -> mayReplicate(
                        host.space.server().permits(space),
                        replicas.raft().memberOf(other),
                        config.network().identity()));
        host.reconciler = reconciler;
        host.closeSteps.push(replicas::unregisterGuests);
        host.closeSteps.push(sign::close);
        host.closeSteps.push(reconciler::close);
    }

    /** Returns whether a member may replicate a space. In an unsecured grid, every host may. */
    private static boolean mayReplicate(
            @Nullable SpaceAccessControl permits, @Nullable Member member, Identity identity) {
        MemberCredentials keys = identity.credentials();
        return keys == null
                || member == null
                || permits != null
                        && !keys.isRevoked(member)
                        && permits.of(member).contains(Right.REPLICATE);
    }

    /** Returns the address of the space as other processes see it. */
    public SpaceAddress address() {
        return address;
    }

    /** Sets the address to advertise from now on: that of a relay, or {@link #address}. */
    public void reachedAt(HostPort place) {
        space.registration().reachedAt(place);
    }

    /**
     * Adds or replaces attributes in the space's registration with the trackers. An empty value removes the attribute.
     */
    public void updateAttributes(Map<String, String> attributes) {
        space.registration().updateAttributes(Map.copyOf(attributes));
    }

    /** Waits for the first registration with a tracker. */
    public boolean awaitRegistered(Duration timeout) throws InterruptedException {
        return space.awaitRegistered(timeout);
    }

    /**
     * Waits until the space has a leader, which requires a majority of its replicas. Also returns true if the host has
     * stopped or the space has been destroyed in the meantime.
     *
     * @throws IOException if the host has stopped because it cannot store its data
     */
    public boolean awaitLeader(Duration timeout) throws InterruptedException, IOException {
        boolean led = space.awaitLeader(timeout);
        throwIfFailed();
        return led || isStopping || isDestroyed;
    }

    /**
     * Waits until the replicas exist that the running hosts can provide, for this host's space and for others that lack
     * replicas. Gives up after a minute. Returns early if no tracker answers or the thread is interrupted.
     */
    public void awaitReplicas() {
        ReplicaReconciler running = reconciler;
        try {
            if (running != null && !isStopping) {
                running.awaitReplicas(space);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits without a time limit until the stored replicas have caught up, which can take long with a large backlog. */
    public void awaitCaughtUp() throws InterruptedException {
        if (replicas != null) {
            ReplicaCatchUp.await(replicas.raft(), Duration.ofNanos(Long.MAX_VALUE));
        }
    }

    /** Returns the addresses of the space's other replica hosts, or an empty list if this is the only one. */
    public List<String> otherReplicaHosts() {
        try {
            return replicas == null ? List.of() : replicas.raft().others(address.spaceId());
        } catch (IOException e) {
            return List.of(); // the replica is still being opened
        }
    }

    /** Returns the index of the space's last applied log entry, or -1 if the space is in memory or has no leader. */
    public long logIndex() throws IOException {
        return replicas == null ? -1 : replicas.raft().members().logIndex(address.spaceId());
    }

    /** Returns the replica of this host's space, and those that the host stores for other hosts. */
    public List<LocalReplica> localReplicas() {
        return space.server().replicas();
    }

    /** Returns whether the host's space has been destroyed. The host then runs only while it has replicas of other spaces. */
    public boolean isDestroyed() {
        return isDestroyed;
    }

    /** Returns whether the host has stopped or is stopping. */
    public boolean isStopping() {
        return isStopping;
    }

    /**
     * Cancels the registration and stops the host. Takes at most about four seconds, even if the trackers do not
     * respond.
     */
    @Override
    public void close() {
        isStopping = true;
        synchronized (closeSteps) {
            close(closeSteps);
        }
        closed.countDown();
    }

    /**
     * Waits until the host has stopped, because it was closed or all its spaces are gone.
     *
     * @throws IOException if the host stopped because it cannot store its data, for example on a full disk
     */
    public void awaitClosed() throws InterruptedException, IOException {
        closed.await();
        throwIfFailed();
    }

    private void throwIfFailed() throws IOException {
        Exception cause = failure;
        if (cause != null) {
            throw cause instanceof DuplicateHostException
                            || cause instanceof HostReplacedException
                            || cause instanceof StorageDamagedException
                    ? (IOException) cause
                    : new HostFailedException(
                            cause,
                            cause instanceof IOException
                                    && replicas != null
                                    && replicas.raft().disk().hasMadeRoom());
        }
    }

    /**
     * Stops the host after a failure, so that other replicas take over and a new process can start from the data on
     * disk. This is safer than a replica that only appears to work.
     */
    private void fail(Exception cause) {
        failure = cause;
        close();
    }

    /** Runs the shutdown steps, most recently added first. */
    private static void close(Deque<CloseStep> closeSteps) {
        while (!closeSteps.isEmpty()) {
            try {
                closeSteps.pop().close();
            } catch (IOException | RuntimeException e) {
                LOG.log(Level.WARNING, "A component of the host failed to close; the shutdown continues", e);
            }
        }
    }
}
