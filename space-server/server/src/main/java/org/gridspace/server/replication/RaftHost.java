package org.gridspace.server.replication;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.statemachine.StateMachine;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.replication.disk.DirectorySync;
import org.gridspace.server.replication.disk.DuplicateHostException;
import org.gridspace.server.replication.disk.HostDirectory;
import org.gridspace.server.replication.disk.HostDisk;
import org.gridspace.server.replication.disk.ReplicaRecovery;
import org.gridspace.server.replication.disk.SnapshotEngineLoader;
import org.gridspace.server.replication.disk.SpaceStorageInitializer;
import org.gridspace.server.replication.disk.StorageCheck;
import org.gridspace.server.replication.disk.StorageDamagedException;
import org.gridspace.server.replication.log.HostServices;
import org.gridspace.server.replication.log.RatisLog;
import org.gridspace.server.replication.log.ReplicaContext;
import org.gridspace.server.replication.peers.EntryCopies;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.HostRpc;
import org.gridspace.server.replication.peers.HostTls;
import org.gridspace.server.replication.peers.PossiblyStaleReplica;
import org.gridspace.server.replication.peers.ReplicaSet;
import org.gridspace.server.replication.ratis.HostEventLoops;
import org.gridspace.server.replication.ratis.SnapshotReceiver;
import org.gridspace.server.values.ValueLimits;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Runs a host's replicas: one Raft server with one port, one data directory and one Raft group per space. Thread-safe.
 */
public final class RaftHost implements AutoCloseable, HostServices {
    private static final Logger LOG = System.getLogger(RaftHost.class.getName());

    private static final long POLL_MILLIS = 1_000;
    private static final long IDLE_POLL_MILLIS = 5_000;

    private final RaftHostConfig config;
    private final HostDirectory directory;
    private final RatisServer ratis;
    private final int port;
    private final @Nullable HostTls tls;
    private final Map<UUID, HostedRaftGroup> groups = new ConcurrentHashMap<>();
    private final StoragePreloader preloader;
    private final ReplicaDiscarder discarder;
    private final HostThreads threads = new HostThreads();
    private final ReplicaSetManager members;
    private final FeatureLevelNegotiator levels;
    private final PeerEventHandler peerEvents;
    private final HostIdentityCheck identityCheck;
    private final PeerHostCoordinator peerHosts;
    private final HostEventLoops loops;
    private volatile @Nullable HostPeer self;
    private volatile boolean closing;
    private volatile ReplicaInvitationHandler invitations = ReplicaInvitationHandler.NONE;

    private RaftHost(RaftHostConfig config, HostDirectory directory, PortSelector ports, SnapshotEngineLoader reader)
            throws IOException {
        this.config = config;
        this.directory = directory;
        this.discarder = new ReplicaDiscarder(directory);
        this.preloader = new StoragePreloader(directory, reader, threads);
        this.port = config.port() != 0 ? config.port() : ports.port(config.address(), directory.port());
        MemberCredentials keys = config.identity().credentials();
        this.tls = keys == null ? null : new HostTls(keys);
        this.loops = new HostEventLoops(config.identity());
        this.peerEvents = new PeerEventHandler(this, directory);
        var hosts = new HostRpc(tls);
        this.identityCheck = new HostIdentityCheck(directory, hosts);
        this.peerHosts = new PeerHostCoordinator(peerEvents, hosts, identityCheck);
        GrpcServices.Customizer line = HostRpc.service(peerHosts::answer, this::replicaSet, this::entries);
        var succession = new FastFailover(this);
        GrpcServices.Customizer services = (server, types) -> {
            var receiver = new SnapshotReceiver(directory::group, new TransferAdmission(this)::requireRoom);
            var checked = server.intercept(receiver).intercept(new RecipientCheck(id()));
            var guarded = tls == null ? checked : checked.intercept(tls);
            return succession.customize(line.customize(loops.customize(guarded, types), types), types);
        };
        this.ratis = new RatisServer(config, directory, port, tls, services, this::machine);
        this.members = new ReplicaSetManager(this);
        this.levels = new FeatureLevelNegotiator(this);
    }

    /**
     * Opens a host.
     *
     * @throws DuplicateHostException if the directory is a copy and the original host is running elsewhere
     * @throws IOException if another process uses the directory, the port is in use, or the directory is damaged
     */
    public static RaftHost open(RaftHostConfig config) throws IOException {
        return open(config, SnapshotEngineLoader.NONE);
    }

    /** Opens a host and preloads its snapshots in the background for {@link #reopen}, until {@link #allReopened}. */
    public static RaftHost open(RaftHostConfig config, SnapshotEngineLoader reader) throws IOException {
        return open(config, PortSelector::free, reader);
    }

    /** Opens a host without a replication port. Its spaces must have no other replicas. */
    public static RaftHost openAlone(RaftHostConfig config, SnapshotEngineLoader reader) throws IOException {
        return openOnce(config, (address, preferred) -> 0, reader);
    }

    static RaftHost open(RaftHostConfig config, PortSelector ports, SnapshotEngineLoader reader) throws IOException {
        PortSelector.HostOpener once = () -> openOnce(config, ports, reader);
        return config.port() != 0 ? once.open() : PortSelector.retrying(once);
    }

    private static RaftHost openOnce(RaftHostConfig config, PortSelector ports, SnapshotEngineLoader reader)
            throws IOException {
        HostDirectory directory = HostDirectory.lockAndOpen(config.directory());
        try {
            var host = new RaftHost(config, directory, ports, reader);
            host.identityCheck.requireNoDuplicate(host.address(), host.threads.background());
            directory.open(config.address(), host.port, host.syncsLazily());
            host.start();
            host.after(POLL_MILLIS, host::poll);
            return host;
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    private void start() throws IOException {
        try {
            ratis.start();
        } catch (IOException | RuntimeException e) {
            threads.shutdownNow();
            loops.close();
            throw e;
        }
    }

    /** Returns this host's permanent ID. */
    public String id() {
        return directory.id();
    }

    /** Returns the {@code HOST:PORT} at which other hosts reach this host. */
    public String address() {
        return HostPort.text(config.address(), port);
    }

    /** Returns the member that last responded at a host's address; null if none did or the grid is unsecured. */
    public @Nullable Member memberOf(HostPeer other) {
        return tls == null ? null : tls.memberAt(other.address());
    }

    /** Calls the listener, which must not block, if another process takes over this host's directory. */
    public void onDirectoryLost(Consumer<IOException> listener) {
        directory.onLoss(listener);
    }

    /** Sets the handler that decides which other hosts' spaces are replicated here. */
    public void invitations(ReplicaInvitationHandler newInvitations) {
        invitations = newInvitations;
    }

    /** Polls the other hosts, acts on the results, and schedules the next poll. */
    private void poll() {
        inBackground(() -> {
            long pause = POLL_MILLIS;
            try {
                disk().keepBallast();
                peerHosts.poll();
                peerEvents.clearResolvedDoubts();
                levels.raiseLevels();
                allGroups().forEach(group -> group.log().damage().poll());
                allGroups().stream()
                        .map(HostedRaftGroup::space)
                        .filter(directory::isDestroyed)
                        .forEach(space -> invitations.destroyed(space));
                allGroups().stream()
                        .filter(HostedRaftGroup::wasRemoved)
                        .map(HostedRaftGroup::space)
                        .forEach(space -> invitations.removed(space));
                pause = isSearching() ? POLL_MILLIS : IDLE_POLL_MILLIS;
            } catch (RuntimeException e) {
                LOG.log(Level.ERROR, "cannot poll the other replica hosts; will retry", e);
            }
            after(pause, this::poll);
        });
    }

    /** Polls the other hosts now, in the background. */
    void pollSoon() {
        inBackground(peerHosts::poll);
    }

    /**
     * Checks that no other process runs with this host's identity. Called before any replica is opened.
     *
     * @param known the hosts that are registered with the trackers
     * @throws DuplicateHostException if there is such a process
     */
    public void requireNoDuplicate(Collection<HostPeer> known) throws DuplicateHostException {
        Set<String> places = known.stream()
                .filter(host -> host.id().equals(id()))
                .map(HostPeer::address)
                .collect(Collectors.toSet());
        identityCheck.requireNotAt(places, address(), threads.background());
    }

    /** Records addresses at which to search for hosts that cannot be reached. */
    public void addCandidateAddresses(Collection<HostPeer> hosts) {
        peerHosts.addCandidateAddresses(hosts);
    }

    /** Returns whether a replica lacks a leader that knows this host's address; {@link #addCandidateAddresses} may then help. */
    public boolean isSearching() {
        return allGroups().stream().anyMatch(group -> !group.isSettled());
    }

    /** Returns the spaces that have data here and can be opened with {@link #reopen}. */
    public List<UUID> spaces() throws IOException {
        return directory.spaces();
    }

    /** Returns whether this host knows that the space has been destroyed. */
    public boolean isDestroyed(UUID space) {
        return directory.isDestroyed(space);
    }

    /** Asks the other members about a space whose replica is not open, and deletes that replica if it was destroyed. */
    public void askIfDestroyed(UUID space) throws IOException {
        if (!isDestroyed(space) && identityCheck.isReportedDestroyed(space, address(), threads.background())) {
            directory.destroyed(space);
            discarder.discardIfGone(space);
        }
    }

    /**
     * Destroys a space permanently and notifies its members; unreachable members find out when they return. The owner
     * must then close the local log, which deletes the stored data.
     *
     * @param onRecorded runs when the destruction is final, while this replica is still the leader
     * @throws IOException if the destruction cannot be recorded on disk; nothing has changed in that case
     */
    public void destroy(UUID space, Runnable onRecorded) throws IOException {
        List<HostPeer> others = group(space).others();
        directory.destroyed(space);
        onRecorded.run();
        peerHosts.announceDestroyed(space, others);
    }

    /**
     * Returns whether this host has or had a replica of the space. A replica whose files are gone is not created empty,
     * but is fetched from the other members.
     *
     * @throws StorageDamagedException if the replica is damaged, or is gone and no other host has the space
     */
    public boolean keeps(UUID space) throws IOException {
        if (directory.isDoubtful(space)
                || !StorageCheck.voters(directory.group(space)).isEmpty()) {
            return true;
        }
        List<HostPeer> members = directory.members(space);
        if (members.size() > 1) {
            LOG.log(Level.WARNING, directory.group(space) + " is missing; fetching it from the other replicas");
            directory.markDoubtful(space, members);
        } else if (members.size() == 1) {
            throw new StorageDamagedException(
                    directory.group(space),
                    "it is missing or incomplete, and no other host has a replica of the space",
                    "Restore it, or use another data directory to start with an empty space");
        }
        return !members.isEmpty();
    }

    /**
     * Asks the other members whether this host was replaced while it was down. If so, the leader gives it a new replica
     * in place of another host after {@link #reopen}.
     *
     * @param clients the address at which clients reach the replica
     */
    public void askIfReplaced(UUID space, String clients) throws IOException {
        List<HostPeer> voters = StorageCheck.voters(directory.group(space));
        if (voters.size() > 1
                && !directory.isDoubtful(space)
                && peerHosts.haveReplaced(new HostPeer(id(), address(), clients), space, voters)) {
            directory.markDoubtful(space, voters);
        }
    }

    /** Returns the addresses of the space's other replica hosts, as recorded in the Raft configuration. */
    public List<String> others(UUID space) throws IOException {
        return group(space).others().stream().map(HostPeer::address).toList();
    }

    /**
     * Creates the log of a new space, or of one whose creation was interrupted before its first command.
     *
     * @throws StorageDamagedException if unusable data of the space is stored here
     */
    public RatisLog create(ReplicaContext context) throws IOException {
        if (keeps(context.space())) {
            throw new IOException(
                    "space " + context.space() + " already exists in " + directory.group(context.space()));
        }
        return newLog(context, true, null, null);
    }

    /** Releases the preloaded data that was not used. */
    public void allReopened() {
        preloader.drop();
    }

    /** Stores a space with the given initial state, replacing any data it has here. Open it with {@link #reopen}. */
    public void seedSpace(UUID space, String clients, CommandLog.Snapshot image) throws IOException {
        directory.discard(space);
        SpaceStorageInitializer.initialize(directory.group(space), new HostPeer(id(), address(), clients), image);
        DirectorySync.force(directory.groups());
    }

    /**
     * Opens the log of a stored replica. A replica that has lost acknowledged entries, or whose machine crashed under
     * {@link Durability#ASYNC}, stays closed while it is a {@link PossiblyStaleReplica}, because its vote could help to
     * form a majority that lacks those entries.
     *
     * @throws StorageDamagedException with the file and offset, if data is missing and no other host has it
     */
    public RatisLog reopen(ReplicaContext context) throws IOException {
        ReplicaRecovery kept =
                ReplicaRecovery.of(directory, context.space(), preloader.take(context.space()), config.acceptsLoss());
        return newLog(context, true, kept.found(), kept.doubt());
    }

    /** Marks a space that this host was removed from, so that its data is deleted when its log is closed. */
    public void forget(UUID space) {
        discarder.markRemoved(space);
    }

    /** Creates the log of a space that this host was invited to. Call only from {@link ReplicaInvitationHandler#invited}. */
    public RatisLog join(ReplicaContext context) throws IOException {
        synchronized (discarder) {
            StorageCheck.of(directory.group(context.space())).repair();
        }
        return newLog(context, false, null, null);
    }

    private RatisLog newLog(
            ReplicaContext context, boolean opens, @Nullable StorageCheck found, @Nullable PossiblyStaleReplica doubt) {
        var here = new HostPeer(id(), address(), context.clients());
        self = here;
        var log = new RatisLog(context, this, made -> new HostedRaftGroup(this, made, here, opens, found, doubt));
        synchronized (discarder) {
            if (groups.putIfAbsent(context.space(), (HostedRaftGroup) log.group()) != null) {
                throw new IllegalStateException("space " + context.space() + " is already open");
            }
            discarder.markStored(context.space());
        }
        return log;
    }

    private StateMachine machine(RaftGroupId id) {
        HostedRaftGroup group = groups.get(id.getUuid());
        try {
            if (group != null) {
                forgetDoubtful(group);
                return group.log().machine();
            }
            return invitations.invited(id.getUuid()).machine();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException("cannot create a replica of space " + id.getUuid(), e);
        }
    }

    /** Deletes the data of a replica that may be missing entries, because the leader sends everything again. */
    private void forgetDoubtful(HostedRaftGroup group) throws IOException {
        if (group.doubt() != null) {
            directory.discardDoubtful(group.space());
            group.discarded();
        }
    }

    /** Marks a replica as doubtful after its group has been closed, and checks its files as at a start. */
    ReplicaRecovery recoverAsDoubtful(UUID space) throws IOException {
        markDoubtful(space);
        return ReplicaRecovery.of(directory, space, StorageCheck.of(directory.group(space)), config.acceptsLoss());
    }

    /** Opens a group, unless it has been closed in the meantime. */
    void openGroup(HostedRaftGroup group) throws IOException {
        if (groups.get(group.space()) != group) {
            return;
        }
        StorageCheck found = group.found();
        if (found == null) {
            found = ReplicaRecovery.checkAndRepair(directory.group(group.space()), config.acceptsLoss());
        }
        group.log().machine().snapshotStore().checked(found.snapshot());
        boolean founding = found.isEmpty();
        List<HostPeer> named = found.voters();
        RaftPeer[] peers =
                founding ? new RaftPeer[] {group.self().toRaft(0, RaftPeerRole.FOLLOWER)} : RaftPeer.emptyArray();
        RaftClientReply reply;
        try {
            reply = ratis.addGroup(group.space(), peers, group.nextCall());
        } catch (IOException | RuntimeException e) {
            boolean isNamed = named.stream().anyMatch(member -> member.id().equals(id()));
            throw new IOException(
                    directory.group(group.space()) + " cannot be opened: "
                            + (founding || isNamed
                                    ? e.toString()
                                    : "its list of replica hosts does not include this host"),
                    e);
        }
        if (!reply.isSuccess()) {
            throw new IOException("cannot open space " + group.space(), reply.getException());
        }
    }

    void ended(HostedRaftGroup group, Exception otherwise) {
        peerEvents.ended(group, otherwise, peerHosts);
    }

    void closeGroup(HostedRaftGroup group) {
        try {
            ratis.removeGroup(group.space(), group.nextCall());
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "space " + group.space() + " was not open", e);
        } finally {
            synchronized (discarder) {
                groups.remove(group.space(), group);
                ratis.removeVerifier(group.space());
                discarder.discardIfGone(group.space());
            }
        }
    }

    private ReplicaSet replicaSet(ReplicaSet.Request request) throws IOException {
        return members.replicaSet(request);
    }

    private EntryCopies entries(EntryCopies.Request request) throws IOException {
        if (!request.host().equals(id())) {
            throw new IOException("another host listens at this address now");
        }
        return group(request.space()).log().damage().answer(request.ids());
    }

    /** Returns the manager for the replicas of the spaces that this host leads. */
    public ReplicaSetManager members() {
        return members;
    }

    // ----- package-private

    RatisServer ratis() {
        return ratis;
    }

    ReplicaInvitationHandler guests() {
        return invitations;
    }

    PeerHostCoordinator peerHosts() {
        return peerHosts;
    }

    /** Returns this host's ID and addresses, or null before it stores any replica. */
    @Nullable
    HostPeer self() {
        return self;
    }

    /** Returns all local groups, including those that are not open yet. */
    Collection<HostedRaftGroup> allGroups() {
        return groups.values();
    }

    RaftPeerId peerId() {
        return ratis.server().getId();
    }

    HostedRaftGroup group(UUID space) throws IOException {
        HostedRaftGroup group = groups.get(space);
        if (group == null) {
            throw new IOException("space " + space + " is not open on this host");
        }
        return group;
    }

    @Override
    public Path snapshots(UUID space) {
        return directory.group(space).resolve("sm");
    }

    @Override
    public HostDisk disk() {
        return directory.disk();
    }

    @Override
    public void recordMembers(UUID space, List<HostPeer> members) throws IOException {
        directory.members(space, members);
    }

    @Override
    public int level() {
        return config.level();
    }

    @Override
    public boolean syncsLazily() {
        return config.durability() == Durability.ASYNC;
    }

    @Override
    public int pipeline() {
        return config.pipeline();
    }

    @Override
    public long snapshotLogBytes() {
        return config.snapshotLogBytes();
    }

    @Override
    public ValueLimits valueLimits() {
        return config.values();
    }

    @Override
    public int replicaCount() {
        return groups.size();
    }

    @Override
    public boolean acceptsLoss() {
        return config.acceptsLoss();
    }

    @Override
    public List<EntryCopies.Source> entrySources(UUID space) {
        HostedRaftGroup group = groups.get(space);
        List<HostPeer> others = group == null ? List.of() : group.others();
        return others.stream().map(other -> peerHosts.entrySource(space, other)).toList();
    }

    @Override
    public void markDoubtful(UUID space) throws IOException {
        directory.markDoubtful(space, StorageCheck.voters(directory.group(space)));
    }

    @Override
    public boolean isClosing() {
        return closing;
    }

    @Override
    public void after(long millis, Runnable task) {
        threads.after(millis, task);
    }

    @Override
    public boolean inBackground(Runnable task) {
        return threads.inBackground(task);
    }

    /** Closes all logs and unlocks the directory. Call while the spaces' threads still run, but not on one of them. */
    @Override
    public void close() {
        closing = true;
        directory.releaseBallast();
        boolean clean = ratis.shutDown();
        loops.close();
        clean &= threads.shutdownAndWait();
        discarder.discardDestroyed();
        directory.close(clean);
    }
}
