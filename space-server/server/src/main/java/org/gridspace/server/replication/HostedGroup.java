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
import org.gridspace.server.replication.disk.StorageCheck;
import org.gridspace.server.replication.log.RatisLog;
import org.gridspace.server.replication.log.SpaceMachine;
import org.gridspace.server.replication.peers.Holding;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.SuspectedReplica;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/** A log's Raft group at this host. Writes go to the group's division on the caller's thread, without a hand-off. Thread-safe. */
final class HostedGroup implements RatisLog.Group {
    private static final Logger LOG = System.getLogger(HostedGroup.class.getName());
    private static final long SNAPSHOT_TIMEOUT_MILLIS = 600_000;

    private final RaftHost host;
    private final RatisLog log;
    private final HostPeer self;
    private final RaftGroupId id;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final boolean opens;
    private final AtomicBoolean opened = new AtomicBoolean();
    private volatile @Nullable StorageCheck found;
    private volatile @Nullable SuspectedReplica doubt;
    private volatile boolean removed;
    /** All members, as they were last known. */
    private volatile List<HostPeer> known;

    private volatile RaftServer.@Nullable Division division;
    /** The term whose leader's process has ended. */
    private volatile long leaderlessTerm = -1;

    /**
     * A group.
     *
     * @param opens whether {@link #open} opens it; otherwise Ratis does, when the leader asks for it
     * @param found what was found here a moment ago; null if nobody has looked
     * @param doubt why it isn't opened yet; null if it is
     */
    HostedGroup(
            RaftHost host,
            RatisLog log,
            HostPeer self,
            boolean opens,
            @Nullable StorageCheck found,
            @Nullable SuspectedReplica doubt) {
        this.host = host;
        this.found = found;
        this.log = log;
        this.self = self;
        this.id = RaftGroupId.valueOf(log.space());
        this.opens = opens;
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

    ClientId client() {
        return client;
    }

    long nextCall() {
        return calls.incrementAndGet();
    }

    RaftServer.Division division() throws IOException {
        RaftServer.Division known = division;
        if (known == null) {
            known = host.server().getDivision(id);
            division = known;
        }
        return known;
    }

    @Override
    public void open() {
        if (isSuspected()) {
            host.lookSoon(); // it is opened when enough of the others know this host
        } else if (opens && doubt == null && !opened.getAndSet(true)) {
            host.inBackground(this::openHere);
        }
    }

    private synchronized void openHere() {
        try {
            boolean isBack = found != null;
            host.openGroup(this);
            if (isBack && isAlone()) {
                Candidacy.standAlone(host, this);
            }
        } catch (IOException | RuntimeException e) {
            log.failed(e);
        }
    }

    /** Waits for one that is being opened: a space may be destroyed just then. */
    private synchronized void closeHere() {
        host.closeGroup(this);
    }

    /** What was found here before the group is opened for the first time; null if nobody has looked. */
    @Nullable
    StorageCheck found() {
        StorageCheck known = found;
        found = null;
        return known;
    }

    /** Whether the others have yet to say if something is missing here. */
    boolean isSuspected() {
        SuspectedReplica why = doubt;
        return why != null && why.isSuspicion();
    }

    /** Something is missing here. */
    void confirmDoubt() {
        SuspectedReplica why = doubt;
        doubt = why == null ? null : why.confirmed();
    }

    /** Why the replica isn't opened; null if it is. */
    @Nullable
    SuspectedReplica doubt() {
        return doubt;
    }

    /** What is kept is used from here on, or was removed. */
    void settleDoubt() {
        doubt = null;
    }

    /** What was kept here is gone, and so is what was read of it. */
    void discarded() {
        found = null;
        settleDoubt();
    }

    /** The space has other members, and this replica is only waiting to be closed. */
    void isRemoved() {
        removed = true;
    }

    boolean wasRemoved() {
        return removed;
    }

    /** Up to which entry the replica is; -1 if it isn't open, or knows no leader. */
    long reached() {
        try {
            return isSettled() ? division().getInfo().getLastAppliedIndex() : -1;
        } catch (IOException e) {
            return -1;
        }
    }

    /** What there is of the space here. */
    Holding holding() {
        SuspectedReplica why = doubt;
        if (why != null) {
            return why.kept();
        }
        try {
            DivisionInfo info = division().getInfo();
            boolean led = info.getLeaderId() != null;
            return Holding.of(
                    !info.isAlive() ? Holding.State.CLOSED : led ? Holding.State.LED : Holding.State.LEADERLESS);
        } catch (IOException e) {
            return Holding.of(Holding.State.CLOSED);
        }
    }

    /** Whether this replica leads, which a majority confirms within a second. */
    boolean provesLeading() {
        if (!leads() || isAlone()) {
            return leads();
        }
        var proven = new CompletableFuture<Boolean>();
        prove(() -> proven.complete(true));
        return proven.completeOnTimeout(false, 1, TimeUnit.SECONDS).join();
    }

    /** The other members, where they were when they became members. */
    List<HostPeer> others() {
        SuspectedReplica why = doubt;
        List<HostPeer> all = why != null ? why.members() : peers();
        return all.stream().filter(peer -> !peer.id().equals(self.id())).toList();
    }

    /** Whether that host is another member. */
    boolean has(HostPeer host) {
        return others().stream().anyMatch(other -> other.id().equals(host.id()));
    }

    private List<HostPeer> peers() {
        try {
            known = division().getRaftConf().getAllPeers().stream()
                    .map(HostPeer::of)
                    .toList();
        } catch (IOException e) {
            LOG.log(Level.TRACE, "it is only being opened", e);
        }
        return known;
    }

    /** Whether the space has a leader, and all members know where this host is. Ratis closes a replica that a leader has removed, which goes on naming that leader. */
    boolean isSettled() {
        if (doubt != null || removed) {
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
    public CompletableFuture<Boolean> write(ByteString entry, SpaceMachine.EntryMessage message) throws IOException {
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
    public void prove(Runnable proven) {
        try {
            host.proof(id).ask(host.peerId(), division().getRaftConf(), proven);
        } catch (IOException e) {
            // the group is closed: there's nothing to prove any more
        }
    }

    @Override
    public void forget() {
        host.proof(id).forget();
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
                        : host.neighbours().now(HostPeer.of(peer)).clients();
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

    /** Another host that leads, and its term. */
    record Leading(RaftPeer leader, long term) {}

    /** Whom this replica follows, as far as it knows; null if there is nobody, or this one leads. */
    @Nullable
    Leading followed() {
        try {
            DivisionInfo info = division().getInfo();
            long term = info.getCurrentTerm(); // before the leader, who may be a later one then, but never an earlier
            RaftPeerId id = info.getLeaderId();
            RaftPeer leader = id == null || !info.isFollower()
                    ? null
                    : division().getRaftConf().getPeer(id);
            return leader == null ? null : new Leading(leader, term);
        } catch (IOException e) {
            return null;
        }
    }

    /** That leader's process has ended: nobody leads until the next term. */
    void isGone(Leading leading) {
        leaderlessTerm = leading.term();
        log.membersChanged();
    }

    @Override
    public void snapshotWritten() {
        host.server()
                .snapshotManagementAsync(SnapshotManagementRequest.newCreate(
                        client, host.peerId(), id, nextCall(), SNAPSHOT_TIMEOUT_MILLIS, 1));
    }

    @Override
    public void ended(Exception otherwise) {
        host.ended(this, otherwise);
    }

    @Override
    public void close() {
        host.inBackground(this::closeHere);
    }
}
