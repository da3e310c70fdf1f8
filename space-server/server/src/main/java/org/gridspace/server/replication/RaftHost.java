package org.gridspace.server.replication;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.StateMachine;
import org.gridspace.keys.Member;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.replication.disk.FolderForce;
import org.gridspace.server.replication.disk.HostDirectory;
import org.gridspace.server.replication.disk.HostTaken;
import org.gridspace.server.replication.disk.ImageReader;
import org.gridspace.server.replication.disk.Reopening;
import org.gridspace.server.replication.disk.SpaceSeed;
import org.gridspace.server.replication.disk.StorageCheck;
import org.gridspace.server.replication.disk.StorageDamaged;
import org.gridspace.server.replication.log.HostServices;
import org.gridspace.server.replication.log.RatisLog;
import org.gridspace.server.replication.log.ReplicaContext;
import org.gridspace.server.replication.peers.HostLine;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.HostTls;
import org.gridspace.server.replication.peers.Roster;
import org.gridspace.server.replication.peers.SuspectedReplica;
import org.gridspace.server.replication.ratis.HostLoops;
import org.gridspace.server.replication.ratis.LeaderProof;
import org.gridspace.server.replication.ratis.PeerProxies;
import org.gridspace.server.replication.ratis.ProvingRpc;
import org.gridspace.server.replication.ratis.RatisProcess;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of a host process: one Raft server with one port, one group for each space, all of it in one directory. Thread-safe.
 */
public final class RaftHost implements AutoCloseable, HostServices {
    private static final Logger LOG = System.getLogger(RaftHost.class.getName());
    private static final long LOOK_MILLIS = 1_000;
    private static final long CALM_MILLIS = 5_000;

    private final RaftHostConfig config;
    private final HostDirectory directory;
    private final RaftServer server;
    private final RaftProperties properties;
    private final Parameters parameters;
    private final int port;
    private final @Nullable HostTls tls;
    private final ProvingRpc.Proofs proofs = new ProvingRpc.Proofs();
    private final Map<UUID, HostedGroup> groups = new ConcurrentHashMap<>();
    private final ReadAhead ahead;
    private final Set<UUID> forgotten = ConcurrentHashMap.newKeySet();
    private final HostThreads threads = new HostThreads();
    private final Members members;
    private final Levels levels;
    private final Housekeeping housekeeping;
    private final Recognition recognition;
    private final Neighbours neighbours;
    private final PeerProxies proxies;
    private final HostLoops loops = new HostLoops();
    private volatile @Nullable HostPeer self;
    private volatile boolean closing;
    private volatile Invitations invitations = Invitations.NONE;

    private RaftHost(RaftHostConfig config, HostDirectory directory, PortChoice ports, ImageReader reader)
            throws IOException {
        this.config = config;
        this.directory = directory;
        this.ahead = new ReadAhead(directory, reader, threads);
        this.port = config.port() != 0 ? config.port() : ports.port(config.address(), directory.port());
        this.properties = RaftSettings.of(config, directory.groups(), port);
        this.parameters = new Parameters();
        ProvingRpc.listen(parameters, proofs);
        this.tls = config.keys() == null ? null : new HostTls(config.keys());
        if (tls != null) {
            GrpcConfigKeys.TLS.setConf(parameters, tls.config());
        }
        this.housekeeping = new Housekeeping(this, directory);
        var hosts = new HostLine(tls);
        this.recognition = new Recognition(directory, hosts);
        this.neighbours = new Neighbours(housekeeping, hosts, recognition);
        GrpcServices.Customizer line = HostLine.answering(neighbours::answer, this::roster);
        var succession = new Succession(this);
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters,
                (server, types) -> succession.customize(
                        line.customize(loops.customize(tls == null ? server : server.intercept(tls), types), types),
                        types));
        this.server = build();
        this.proxies = new PeerProxies(server);
        this.members = new Members(this);
        this.levels = new Levels(this);
    }

    /**
     * Opens a host.
     *
     * @throws HostTaken if the directory is a copy, and the host is at work elsewhere
     * @throws IOException if another process uses the directory, the port is taken, or the directory is damaged
     */
    public static RaftHost open(RaftHostConfig config) throws IOException {
        return open(config, ImageReader.NONE);
    }

    /** The same for replicas that adopt engines: what is kept is read meanwhile, for {@link #reopen}, until {@link #allReopened}. */
    public static RaftHost open(RaftHostConfig config, ImageReader reader) throws IOException {
        return open(config, PortChoice::free, reader);
    }

    static RaftHost open(RaftHostConfig config, PortChoice ports, ImageReader reader) throws IOException {
        PortChoice.Opening once = () -> openOnce(config, ports, reader);
        return config.port() != 0 ? once.open() : PortChoice.retrying(once);
    }

    private static RaftHost openOnce(RaftHostConfig config, PortChoice ports, ImageReader reader) throws IOException {
        HostDirectory directory = HostDirectory.take(config.directory());
        try {
            var host = new RaftHost(config, directory, ports, reader);
            host.recognition.requireAlone(host.address(), host.threads.background());
            directory.open(config.address(), host.port, host.forcesLater());
            host.start();
            host.after(LOOK_MILLIS, host::look);
            return host;
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    private void start() throws IOException {
        try {
            server.start();
            RatisProcess.endPauseMonitor(server);
        } catch (IOException | RuntimeException e) {
            threads.abandon();
            loops.close();
            throw e;
        }
    }

    /** Ratis would open whatever it finds when it is built; each group is opened by its owner instead, once it was looked at. */
    private RaftServer build() throws IOException {
        RatisProcess.keep();
        Path none = config.directory().resolve("none");
        Files.createDirectories(none);
        RaftServerConfigKeys.setStorageDir(properties, List.of(none.toFile()));
        RaftServer built = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(directory.id()))
                .setStateMachineRegistry(this::machine)
                .setProperties(properties)
                .setParameters(parameters)
                .build();
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(directory.groups().toFile()));
        return built;
    }

    /** Who this host is to others, for good. */
    public String id() {
        return directory.id();
    }

    /** Where other hosts reach this one: HOST:PORT. */
    public String address() {
        return HostPort.text(config.address(), port);
    }

    /** Who has last answered at a host's address; null if nobody has, or there are no keys. */
    public @Nullable Member memberOf(HostPeer other) {
        return tls == null ? null : tls.memberAt(other.address());
    }

    /** Decides from here on which spaces of others get a replica here. */
    public void invitations(Invitations newInvitations) {
        invitations = newInvitations;
    }

    /** Asks the neighbours whatever there is to ask, and looks again after a while. */
    private void look() {
        inBackground(() -> {
            long pause = LOOK_MILLIS;
            try {
                neighbours.look();
                housekeeping.settle();
                levels.look();
                seatedGroups().stream()
                        .map(HostedGroup::space)
                        .filter(directory::isDestroyed)
                        .forEach(space -> invitations.destroyed(space));
                seatedGroups().stream()
                        .filter(HostedGroup::wasRemoved)
                        .map(HostedGroup::space)
                        .forEach(space -> invitations.removed(space));
                pause = isSearching() ? LOOK_MILLIS : CALM_MILLIS;
            } catch (RuntimeException e) {
                LOG.log(Level.ERROR, "the other hosts couldn't be asked", e);
            }
            after(pause, this::look);
        });
    }

    /** Asks the neighbours at once. */
    void lookSoon() {
        inBackground(neighbours::look);
    }

    /**
     * Looks for another process that is this host, too, before anything is opened.
     *
     * @param known the hosts that trackers know
     * @throws HostTaken if there is one
     */
    public void requireAlone(Collection<HostPeer> known) throws HostTaken {
        Set<String> places = known.stream()
                .filter(host -> host.id().equals(id()))
                .map(HostPeer::address)
                .collect(Collectors.toSet());
        recognition.requireNotAt(places, address(), threads.background());
    }

    /** Hosts may be found at these addresses; whoever is missing is looked for there. */
    public void heardOf(Collection<HostPeer> hosts) {
        neighbours.heardOf(hosts);
    }

    /** Whether a space here has no leader, as far as it is known here, or one that doesn't know this host's address: {@link #heardOf} could help. */
    public boolean isSearching() {
        return seatedGroups().stream().anyMatch(group -> !group.isSettled());
    }

    /** The spaces of which something is kept here, to be opened with {@link #reopen}. */
    public List<UUID> spaces() throws IOException {
        return directory.spaces();
    }

    /** Whether a space was destroyed, as far as it is known here. */
    public boolean isDestroyed(UUID space) {
        return directory.isDestroyed(space);
    }

    /**
     * Destroys a space, for good: its members are told, those that are away when they are back. The owner closes the log here, and what is
     * kept of the space goes with that.
     *
     * @throws IOException if that can't be noted on the disk; then nothing has happened
     */
    public void destroy(UUID space) throws IOException {
        List<HostPeer> others = group(space).others();
        directory.destroyed(space);
        neighbours.tellDestroyed(space, others);
    }

    /**
     * Whether a replica of the space is kept here, or was: one that is gone isn't begun anew, but asks the others for what they have.
     *
     * @throws StorageDamaged if it can't be trusted, or is gone and nobody else has it
     */
    public boolean keeps(UUID space) throws IOException {
        if (directory.isDoubtful(space)
                || !StorageCheck.voters(directory.group(space)).isEmpty()) {
            return true;
        }
        List<HostPeer> members = directory.members(space);
        if (members.size() > 1) {
            LOG.log(Level.WARNING, directory.group(space) + " is gone: the other hosts are asked for what they have");
            directory.doubt(space, members);
        } else if (members.size() == 1) {
            throw new StorageDamaged(
                    directory.group(space),
                    "it is gone, or something in it, and no other host has the space",
                    "Put it back; or take another directory, to begin with an empty space");
        }
        return !members.isEmpty();
    }

    /**
     * Asks the other members of a space whether this host was replaced while it was away. If it was, the leader gives it a new replica in the
     * place of another host when it is {@link #reopen}ed.
     *
     * @param clients where clients find the replica
     */
    public void askIfReplaced(UUID space, String clients) throws IOException {
        List<HostPeer> voters = StorageCheck.voters(directory.group(space));
        if (voters.size() > 1
                && !directory.isDoubtful(space)
                && neighbours.haveReplaced(new HostPeer(id(), address(), clients), space, voters)) {
            directory.doubt(space, voters);
        }
    }

    /** The other hosts that keep a space, where they were when they began to. */
    public List<String> others(UUID space) throws IOException {
        return group(space).others().stream().map(HostPeer::address).toList();
    }

    /**
     * A log for a space that begins here, or began here and was interrupted before its first command.
     *
     * @throws StorageDamaged if something else is kept of it
     */
    public RatisLog create(ReplicaContext context) throws IOException {
        if (keeps(context.space())) {
            throw new IOException(
                    "space " + context.space() + " exists already in " + directory.group(context.space()));
        }
        return newLog(context, true, null, null);
    }

    /** Lets go of what was read ahead in vain. */
    public void allReopened() {
        ahead.drop();
    }

    /** Keeps a space here that begins with this state, to be opened with {@link #reopen}; what there is of it is removed first. */
    public void sow(UUID space, String clients, CommandLog.Image image) throws IOException {
        directory.discard(space);
        SpaceSeed.sow(directory.group(space), new HostPeer(id(), address(), clients), image);
        FolderForce.force(directory.groups());
    }

    /**
     * A log for a space of which a replica is kept here. One that has lost something that it had acknowledged isn't opened while it is a {@link SuspectedReplica}, as its vote could help to a
     * majority that has forgotten that, too; nor is one whose machine went down while it was kept with {@link Durability#ASYNC}.
     *
     * @throws StorageDamaged with file and offset if something is missing and nobody else has it
     */
    public RatisLog reopen(ReplicaContext context) throws IOException {
        Reopening kept = Reopening.of(directory, context.space(), ahead.take(context.space()), config.acceptsLoss());
        return newLog(context, true, kept.found(), kept.doubt());
    }

    /** Keeps a space no longer that has other members now; its log is closed afterwards. */
    public void forget(UUID space) {
        forgotten.add(space);
    }

    /** A log for a space that this host was invited to; only within {@link Invitations#invited}. */
    public RatisLog join(ReplicaContext context) throws IOException {
        StorageCheck.of(directory.group(context.space())).mend();
        return newLog(context, false, null, null);
    }

    private RatisLog newLog(
            ReplicaContext context, boolean opens, @Nullable StorageCheck found, @Nullable SuspectedReplica doubt) {
        var here = new HostPeer(id(), address(), context.clients());
        self = here;
        var log = new RatisLog(context, this, made -> new HostedGroup(this, made, here, opens, found, doubt));
        if (groups.putIfAbsent(context.space(), (HostedGroup) log.group()) != null) {
            throw new IllegalStateException("space " + context.space() + " is open already");
        }
        forgotten.remove(context.space()); // it's kept again
        return log;
    }

    private StateMachine machine(RaftGroupId id) {
        HostedGroup group = groups.get(id.getUuid());
        try {
            if (group != null) {
                forgetDoubtful(group);
                return group.log().machine();
            }
            return invitations.invited(id.getUuid()).machine();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException("space " + id.getUuid() + " gets no replica here", e);
        }
    }

    /** The leader gives it everything anew. */
    private void forgetDoubtful(HostedGroup group) throws IOException {
        if (group.doubt() != null) {
            directory.discardDoubtful(group.space());
            group.discarded();
        }
    }

    /** Opens a group, unless it was closed in the meantime. */
    void openGroup(HostedGroup group) throws IOException {
        if (groups.get(group.space()) != group) {
            return;
        }
        StorageCheck found = group.found();
        if (found == null) {
            found = Reopening.whole(directory.group(group.space()), config.acceptsLoss());
        }
        group.log().machine().shelf().checked(found.snapshot());
        boolean founding = found.isEmpty();
        List<HostPeer> named = found.voters();
        RaftGroupId id = RaftGroupId.valueOf(group.space());
        RaftPeer[] peers =
                founding ? new RaftPeer[] {group.self().toRaft(0, RaftPeerRole.FOLLOWER)} : RaftPeer.emptyArray();
        RaftClientReply reply;
        try {
            reply = server.groupManagement(GroupManagementRequest.newAdd(
                    ClientId.randomId(), peerId(), group.nextCall(), RaftGroup.valueOf(id, peers), false));
        } catch (IOException | RuntimeException e) {
            boolean isNamed = named.stream().anyMatch(member -> member.id().equals(id()));
            throw new IOException(
                    directory.group(group.space()) + " can't be opened: "
                            + (founding || isNamed ? e.toString() : "this host isn't among the members that it names"),
                    e);
        }
        if (!reply.isSuccess()) {
            throw new IOException("space " + group.space() + " couldn't be opened", reply.getException());
        }
    }

    void ended(HostedGroup group, Exception otherwise) {
        housekeeping.ended(group, otherwise, neighbours);
    }

    void closeGroup(HostedGroup group) {
        try {
            server.groupManagement(GroupManagementRequest.newRemove(
                    ClientId.randomId(), peerId(), group.nextCall(), RaftGroupId.valueOf(group.space()), false, false));
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "space " + group.space() + " wasn't open", e);
        } finally {
            groups.remove(group.space(), group);
            proofs.remove(RaftGroupId.valueOf(group.space()));
            discardIfGone(group.space());
        }
    }

    private void discardIfGone(UUID space) {
        if (directory.isDestroyed(space) || forgotten.remove(space)) {
            try {
                directory.discard(space);
            } catch (IOException e) {
                LOG.log(
                        Level.WARNING,
                        "something is left of space " + space + ", which isn't kept any more: " + e.getMessage());
            }
        }
    }

    private Roster roster(Roster.Question question) throws IOException {
        return members.roster(question);
    }

    /** Changes who keeps replicas of the spaces that this host leads. */
    public Members members() {
        return members;
    }

    // ----- for this package

    RaftServer server() {
        return server;
    }

    Invitations guests() {
        return invitations;
    }

    PeerProxies proxies() {
        return proxies;
    }

    Neighbours neighbours() {
        return neighbours;
    }

    /** This host as others know it; null before it keeps anything. */
    @Nullable
    HostPeer self() {
        return self;
    }

    /** All groups here, those that aren't open yet included. */
    Collection<HostedGroup> seatedGroups() {
        return groups.values();
    }

    RaftProperties properties() {
        return properties;
    }

    Parameters parameters() {
        return parameters;
    }

    RaftPeerId peerId() {
        return server.getId();
    }

    LeaderProof proof(RaftGroupId group) {
        return proofs.of(group);
    }

    HostedGroup group(UUID space) throws IOException {
        HostedGroup group = groups.get(space);
        if (group == null) {
            throw new IOException("space " + space + " isn't open here");
        }
        return group;
    }

    @Override
    public Path snapshots(UUID space) {
        return directory.group(space).resolve("sm");
    }

    @Override
    public void membersAre(UUID space, List<HostPeer> members) throws IOException {
        directory.members(space, members);
    }

    @Override
    public int level() {
        return config.level();
    }

    @Override
    public boolean forcesLater() {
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

    /** Ends all logs and gives the directory up; the threads of the spaces must still run. Not to be called on one of them. */
    @Override
    public void close() {
        closing = true;
        boolean inOrder = true;
        try {
            server.close();
        } catch (IOException e) {
            inOrder = false;
            LOG.log(Level.WARNING, "the Raft server didn't close in order", e);
        }
        loops.close();
        inOrder &= threads.end();
        destroyedSpaces().forEach(this::discardIfGone);
        directory.close(inOrder);
    }

    private List<UUID> destroyedSpaces() {
        try {
            return spaces().stream().filter(directory::isDestroyed).toList();
        } catch (IOException e) {
            return List.of(); // the next start looks again
        }
    }
}
