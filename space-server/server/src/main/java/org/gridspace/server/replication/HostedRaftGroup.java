package org.gridspace.server.replication;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.log.DiskRoom;
import org.gridspace.server.replication.disk.ReplicaRecovery;
import org.gridspace.server.replication.disk.StorageCheck;
import org.gridspace.server.replication.log.LogGroup;
import org.gridspace.server.replication.log.RatisLog;
import org.gridspace.server.replication.log.SpaceStateMachine;
import org.gridspace.server.replication.peers.ExtensionFields;
import org.gridspace.server.replication.peers.FollowerStatus;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.HostRpc;
import org.gridspace.server.replication.peers.PossiblyStaleReplica;
import org.gridspace.server.replication.peers.ReplicaStatus;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Connects the log of a space to its Raft group on this host. Writes are submitted to the group's local server (which
 * the Ratis library calls a division) directly on the caller's thread. Thread-safe.
 */
final class HostedRaftGroup implements LogGroup {
    private static final Logger LOG = System.getLogger(HostedRaftGroup.class.getName());
    private static final long SNAPSHOT_TIMEOUT_MILLIS = 600_000;

    private final RaftHost host;
    private final RatisLog log;
    private final HostPeer self;
    private final RaftGroupId id;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final boolean rejoins;
    private final AtomicBoolean awaitsOpening;
    private final DiskShortages shortages = new DiskShortages();
    private volatile @Nullable StorageCheck found;
    private volatile @Nullable PossiblyStaleReplica doubt;
    private volatile boolean removed;
    private volatile boolean isClosingForRebuild;
    /** The last known members. */
    private volatile List<HostPeer> known;

    private volatile RaftServer.@Nullable Division division;
    /** The term whose leader's process is known to have exited. */
    private volatile long leaderlessTerm = -1;

    /**
     * Creates a group.
     *
     * @param opens whether {@link #open} opens the group; otherwise Ratis opens it at the leader's request
     * @param found the result of a recent storage check, or null if there was none
     * @param doubt the reason why the replica must stay closed for now, or null if it may be opened
     */
    HostedRaftGroup(
            RaftHost host,
            RatisLog log,
            HostPeer self,
            boolean opens,
            @Nullable StorageCheck found,
            @Nullable PossiblyStaleReplica doubt) {
        this.host = host;
        this.found = found;
        this.log = log;
        this.self = self;
        this.id = RaftGroupId.valueOf(log.space());
        this.awaitsOpening = new AtomicBoolean(opens);
        this.rejoins = doubt != null;
        this.doubt = doubt;
        this.known = doubt == null ? List.of() : doubt.members();
    }

    UUID space() {
        return log.space();
    }

    RatisLog log() {
        return log;
    }

    HostPeer self() {
        return self;
    }

    /** Returns whether this is a stored replica of a space that had other members when the host stopped. */
    boolean rejoins() {
        return rejoins;
    }

    DiskShortages shortages() {
        return shortages;
    }

    ClientId client() {
        return client;
    }

    long nextCall() {
        return calls.incrementAndGet();
    }

    RaftServer.Division division() throws IOException {
        RaftServer.Division known = division;
        if (known == null) {
            known = host.ratis().server().getDivision(id);
            division = known;
        }
        return known;
    }

    @Override
    public void open() {
        if (isSuspected()) {
            host.pollSoon(); // the group is opened once enough members have confirmed this host's state
        } else if (doubt == null && awaitsOpening.getAndSet(false)) {
            host.inBackground(this::openHere);
        }
    }

    private synchronized void openHere() {
        try {
            boolean isReopened = found != null;
            host.openGroup(this);
            if (isReopened && isAlone()) {
                ImmediateElection.electSoleVoter(host, this);
            } else if (isReopened) {
                host.pollSoon(); // makes the leader resume replication now
            }
        } catch (IOException | RuntimeException e) {
            log.failed(e);
        }
    }

    /**
     * Makes a running replica doubtful, so that the leader removes and rebuilds it. The files stay until the leader's
     * invitation. Does nothing if the replica is being rebuilt or has been closed.
     */
    synchronized void closeForRebuild() {
        ReplicaStatus.State state = status().state();
        boolean isOpen = state == ReplicaStatus.State.LED || state == ReplicaStatus.State.LEADERLESS;
        try {
            if (isOpen && votes() && !host.isClosing()) {
                isClosingForRebuild = true;
                host.ratis().removeGroup(space(), nextCall());
                log.startOver();
                ReplicaRecovery kept = host.recoverAsDoubtful(space());
                found = kept.found();
                awaitsOpening.set(true);
                division = null;
                doubt = kept.doubt();
                isClosingForRebuild = false;
                host.pollSoon();
            }
        } catch (IOException | RuntimeException e) {
            log.failed(e);
        }
    }

    /** Closes the group. Waits if the group is being opened, because a space can be destroyed at that moment. */
    private synchronized void closeHere() {
        host.closeGroup(this);
    }

    /**
     * Returns the storage check made before the group is first opened, and clears it. Returns null if there is none.
     */
    @Nullable
    StorageCheck found() {
        StorageCheck known = found;
        found = null;
        return known;
    }

    /** Returns whether the other members have yet to confirm that this replica is missing no data. */
    boolean isSuspected() {
        PossiblyStaleReplica why = doubt;
        return why != null && why.isUnconfirmed();
    }

    /** Records that this replica is known to be missing data. */
    void confirmDoubt() {
        PossiblyStaleReplica why = doubt;
        doubt = why == null ? null : why.confirmed();
    }

    /** Returns the reason why the replica stays closed, or null if it may be opened. */
    @Nullable
    PossiblyStaleReplica doubt() {
        return doubt;
    }

    /** Clears the doubt, because the stored data is now trusted or has been deleted. */
    void settleDoubt() {
        doubt = null;
    }

    /** Records that the stored data has been deleted, which also invalidates the storage check. */
    void discarded() {
        found = null;
        settleDoubt();
    }

    /** Records that this replica has been removed from the space and is only waiting to be closed. */
    void markRemoved() {
        removed = true;
    }

    boolean wasRemoved() {
        return removed;
    }

    /** Returns the index of the last applied entry, or -1 if the replica is not open or knows no leader. */
    long lastAppliedIndex() {
        try {
            return isSettled() ? division().getInfo().getLastAppliedIndex() : -1;
        } catch (IOException e) {
            return -1;
        }
    }

    /** Returns the index of the last entry that the leader is known to have committed, or -1 if none is known. */
    long leaderCommitIndex() throws IOException {
        RaftPeerId leader = division().getInfo().getLeaderId();
        return division().getCommitInfos().stream()
                .filter(info -> RaftPeerId.valueOf(info.getServer().getId()).equals(leader))
                .mapToLong(CommitInfoProto::getCommitIndex)
                .findFirst()
                .orElse(-1);
    }

    /** Returns whether this replica is a voting member. A replica that is being rebuilt is not. */
    boolean votes() throws IOException {
        return division().getRaftConf().getPeer(host.peerId()) != null;
    }

    /** Sends a message to a member now if this replica is the leader, even if recent messages have failed. */
    void contact(RaftPeerId member) {
        host.ratis().proof(id).contact(member);
    }

    /** Returns the status of this replica, as reported to other hosts. */
    ReplicaStatus status() {
        PossiblyStaleReplica why = doubt;
        if (why != null) {
            return why.kept();
        }
        try {
            DivisionInfo info = division().getInfo();
            boolean led = info.getLeaderId() != null;
            return ReplicaStatus.of(
                    !info.isAlive()
                            ? ReplicaStatus.State.CLOSED
                            : led ? ReplicaStatus.State.LED : ReplicaStatus.State.LEADERLESS);
        } catch (IOException e) {
            return ReplicaStatus.of(ReplicaStatus.State.CLOSED);
        }
    }

    /** Returns whether this replica is the leader and a majority confirms that within a second. */
    boolean confirmLeadership() {
        if (!leads() || isAlone()) {
            return leads();
        }
        var proven = new CompletableFuture<Boolean>();
        prove(() -> proven.complete(true));
        return proven.completeOnTimeout(false, 1, TimeUnit.SECONDS).join();
    }

    /** Returns the other members, with the addresses recorded in the Raft configuration. */
    List<HostPeer> others() {
        PossiblyStaleReplica why = doubt;
        List<HostPeer> all = why != null ? why.members() : peers();
        return all.stream().filter(peer -> !peer.id().equals(self.id())).toList();
    }

    /** Returns whether the given host is one of the other members. */
    boolean has(HostPeer host) {
        return others().stream().anyMatch(other -> other.id().equals(host.id()));
    }

    private List<HostPeer> peers() {
        try {
            known = division().getRaftConf().getAllPeers().stream()
                    .map(HostPeer::of)
                    .toList();
        } catch (IOException e) {
            LOG.log(Level.TRACE, "the space's Raft group is not open yet; using the last known list of its hosts", e);
        }
        return known;
    }

    /**
     * Returns whether the space has a leader and the Raft configuration contains this host's current address. Also
     * checks that the replica is alive, because Ratis closes a removed replica but that replica still reports its last
     * leader.
     */
    boolean isSettled() {
        if (isClosingForRebuild || doubt != null || removed) {
            return false;
        }
        try {
            DivisionInfo info = division().getInfo();
            return info.isAlive() && info.getLeaderId() != null && peers().contains(self);
        } catch (IOException e) {
            return true;
        }
    }

    @Override
    public CompletableFuture<Boolean> write(ByteString entry, SpaceStateMachine.EntryMessage message)
            throws IOException {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(host.peerId())
                .setGroupId(id)
                .setCallId(nextCall())
                .setMessage(message)
                .setType(RaftClientRequest.writeRequestType())
                .build();
        return ((RaftClientAsynchronousProtocol) division())
                .submitClientRequestAsync(request)
                .thenApply(reply -> reply.isSuccess());
    }

    @Override
    public boolean isAlone() {
        try {
            return division().getRaftConf().getAllPeers().size() == 1;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public boolean leads() {
        try {
            DivisionInfo info = division().getInfo();
            return info.isLeader() && info.isLeaderReady();
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public boolean hasOtherLeader() {
        try {
            RaftPeerId leader = division().getInfo().getLeaderId();
            return leader != null && !leader.equals(host.peerId());
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void prove(Runnable proven) {
        try {
            host.ratis().proof(id).verify(host.peerId(), division().getRaftConf(), proven);
        } catch (IOException e) {
            // the group is closed, so there is no leadership to confirm
        }
    }

    @Override
    public void forget() {
        host.ratis().proof(id).forget();
    }

    @Override
    public List<CommandLog.Member> members() {
        List<CommandLog.Member> members = new ArrayList<>();
        try {
            RaftConfiguration conf = division().getRaftConf();
            DivisionInfo info = division().getInfo();
            RaftPeerId leader = info.getCurrentTerm() == leaderlessTerm ? null : info.getLeaderId();
            for (RaftPeer peer : conf.getCurrentPeers()) {
                String clients = peer.getId().equals(host.peerId())
                        ? self.clients()
                        : host.peerHosts().withCurrentAddress(HostPeer.of(peer)).clients();
                if (!clients.isEmpty()) {
                    HostPort place = HostPort.parse(clients);
                    members.add(new CommandLog.Member(
                            place.host(), place.port(), peer.getId().equals(leader)));
                }
            }
        } catch (IOException e) {
            return List.of();
        }
        return members;
    }

    /** A leader on another host, and its term. */
    record LeaderTerm(RaftPeer leader, long term) {}

    /** Returns the leader that this replica follows, or null if it knows none or is the leader itself. */
    @Nullable
    LeaderTerm followedLeader() {
        try {
            DivisionInfo info = division().getInfo();
            long term = info.getCurrentTerm(); // read first, so the leader is never from an earlier term
            RaftPeerId id = info.getLeaderId();
            RaftPeer leader = id == null || !info.isFollower()
                    ? null
                    : division().getRaftConf().getPeer(id);
            return leader == null ? null : new LeaderTerm(leader, term);
        } catch (IOException e) {
            return null;
        }
    }

    /** Records that the leader's process has exited. The space has no leader until the next term. */
    void markLeaderGone(LeaderTerm leading) {
        leaderlessTerm = leading.term();
        log.membersChanged();
    }

    @Override
    public DiskRoom ownDisk() {
        DiskRoom room = host.disk().measure();
        return new DiskRoom(
                room.disk() + " on the host at " + self.clients(), room.free(), room.size(), room.promised());
    }

    @Override
    public List<DiskRoom> otherDisks() {
        List<DiskRoom> rooms = new ArrayList<>();
        try {
            for (FollowerStatus follower : host.members().of(space())) {
                HostPeer peer = follower.peer();
                ExtensionFields facts = follower.votes() && follower.silentMillis() < FollowerStatus.SILENT_MILLIS
                        ? host.peerHosts().queryFields(peer, HostRpc.SHORT_TIMEOUT)
                        : null;
                if (facts != null) {
                    rooms.add(facts.room("the disk of the replica host at " + peer.clients()));
                }
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "space " + space() + ": cannot ask the other replicas for their free disk space", e);
        }
        return rooms;
    }

    @Override
    public void snapshotWritten() {
        host.ratis()
                .server()
                .snapshotManagementAsync(SnapshotManagementRequest.newCreate(
                        client, host.peerId(), id, nextCall(), SNAPSHOT_TIMEOUT_MILLIS, 1));
    }

    @Override
    public void ended(Exception otherwise) {
        if (!isClosingForRebuild) {
            host.ended(this, otherwise);
        }
    }

    @Override
    public void close() {
        host.inBackground(this::closeHere);
    }
}
