package org.gridspace.server.replication;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.gridspace.server.replication.log.SpaceThread;
import org.gridspace.server.replication.peers.ExtensionFields;
import org.gridspace.server.replication.peers.FollowerStatus;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.HostRpc;
import org.gridspace.server.replication.peers.ReplicaSet;
import org.jspecify.annotations.Nullable;

/**
 * Lists, adds and removes the replicas of the spaces that this host leads. All methods block, including while a new
 * replica catches up. They may fail if the leader changes; {@link #of} then shows which hosts have a replica.
 * Thread-safe, but only one change per space may run at a time.
 */
public final class ReplicaSetManager {
    private static final int VOTING_TIMEOUT_SECONDS = 30;
    /** The timeout for a new host that an operator has chosen, which may be busy. */
    private static final Duration NEWCOMER_TIMEOUT = Duration.ofMinutes(1);

    private static final Logger LOG = System.getLogger(ReplicaSetManager.class.getName());

    private final RaftHost host;
    private volatile Runnable recruiter = () -> {};

    ReplicaSetManager(RaftHost host) {
        this.host = host;
    }

    /** Sets the blocking action that adds missing replicas when a starting host asks for that. */
    public void onRecruitRequest(Runnable action) {
        recruiter = action;
    }

    /** Returns the IDs of this host and of all hosts with which it shares a space. */
    public Set<String> hostIds() {
        Set<String> ids = new HashSet<>(Set.of(host.id()));
        host.allGroups().forEach(group -> group.others().forEach(other -> ids.add(other.id())));
        return ids;
    }

    /** Returns whether this host leads the space. */
    public boolean leads(UUID space) throws IOException {
        return host.group(space).leads();
    }

    /** Returns the index of the last log entry that this host has applied to a space, or -1 while it knows no leader. */
    public long logIndex(UUID space) throws IOException {
        return host.group(space).lastAppliedIndex();
    }

    /** Returns the leader's view of the other members, or an empty list if this host is not the leader. */
    public List<FollowerStatus> of(UUID space) throws IOException {
        RaftServer.Division division = host.group(space).division();
        RaftConfiguration conf = division.getRaftConf();
        List<FollowerStatus> views = new ArrayList<>();
        if (division.getInfo().isLeader()) {
            for (ServerRpcProto follower :
                    division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
                RaftPeerId id = RaftPeerId.valueOf(follower.getId().getId());
                RaftPeer voter = conf.getPeer(id, RaftPeerRole.FOLLOWER);
                RaftPeer peer = voter != null ? voter : conf.getPeer(id, RaftPeerRole.LISTENER);
                if (peer != null) {
                    HostPeer member = withCurrentAddress(peer);
                    ExtensionFields facts = host.peerHosts().facts(member);
                    views.add(new FollowerStatus(
                            member,
                            voter != null,
                            follower.getLastRpcElapsedTimeMs(),
                            facts == null ? 0 : facts.level()));
                }
            }
        }
        return views;
    }

    /** Applies the requested change, if any, and returns the resulting members. */
    ReplicaSet replicaSet(ReplicaSet.Request request) throws IOException {
        UUID space = request.space();
        HostPeer self = host.self();
        if (self == null || !leads(space)) {
            throw new IOException("this host is no longer the leader of the space; try again");
        }
        ReplicaSet.Change change = request.change();
        if (change != null) {
            if (change.leaver().equals(self.id())) {
                throw new IOException(self.address() + " is the leader of the space and cannot be replaced; stop"
                        + " that host, and another one will take over");
            }
            requireReachable(change.newcomer());
            change(space, List.of(change.newcomer()), List.of(change.leaver()));
        } else if (request.recruits()) {
            recruiter.run();
        }
        HostedRaftGroup group = host.group(space);
        List<FollowerStatus> followers = group.shortages().addTo(of(space), System.nanoTime());
        return new ReplicaSet(self, followers, group.log().level(), host.level());
    }

    private void requireReachable(HostPeer newcomer) throws IOException {
        if (host.peerHosts().queryFields(newcomer, NEWCOMER_TIMEOUT) == null) {
            throw new IOException(newcomer.address() + " does not respond; start that host, or choose another");
        }
    }

    /**
     * Adds a host, like {@link #change}.
     *
     * @throws IOException if the new host refuses, is unreachable or does not catch up, or this host is not the leader
     */
    public void add(UUID space, HostPeer newcomer) throws IOException {
        change(space, List.of(newcomer), List.of());
    }

    /**
     * Adds and then removes hosts, one at a time. A new host is asked to create a replica, catches up without voting
     * (Ratis stages it), and then votes. Removed hosts need not be reachable.
     *
     * <p>Hosts are added this way because, in Ratis 3.3.0, a listener that is promoted to voter never takes part in
     * elections, and a change that doubles the number of members is rejected.
     *
     * @throws IOException if a new host refuses, is unreachable or does not catch up, or this host is not the leader;
     *     changes already made remain
     */
    public void change(UUID space, Collection<HostPeer> newcomers, Collection<String> leavers) throws IOException {
        HostedRaftGroup group = host.group(space);
        atThisLevel(group, newcomers, () -> {
            for (HostPeer newcomer : newcomers) {
                invite(group, newcomer);
            }
            for (HostPeer newcomer : newcomers) {
                admit(group, newcomer.toRaft(priority(group), RaftPeerRole.FOLLOWER));
            }
            for (String leaver : leavers) {
                set(group, RaftPeerId.valueOf(leaver), null);
                group.shortages().forget(leaver);
            }
        });
    }

    /**
     * Runs a membership change while holding the space at its current feature level, which all new hosts must support.
     */
    private void atThisLevel(HostedRaftGroup group, Collection<HostPeer> newcomers, SpaceThread.Task change)
            throws IOException {
        int admitted = 0;
        try {
            for (HostPeer newcomer : newcomers) {
                group.log().admit(newcomer, levelOf(newcomer));
                admitted++;
            }
            change.run();
        } finally {
            for (int i = 0; i < admitted; i++) {
                group.log().admitted();
            }
        }
    }

    private int levelOf(HostPeer newcomer) throws IOException {
        ExtensionFields facts = host.peerHosts().queryFields(newcomer, HostRpc.FIRST_CONTACT_TIMEOUT);
        if (facts == null) {
            throw new IOException(newcomer.address() + " does not respond; start that host, or choose another");
        }
        return facts.level();
    }

    /** Returns whether a host responds and supports the space's current feature level. */
    public boolean supportsLevel(UUID space, HostPeer candidate) throws IOException {
        ExtensionFields facts = host.peerHosts().queryFields(candidate, HostRpc.FIRST_CONTACT_TIMEOUT);
        return facts != null && facts.level() >= host.group(space).log().level();
    }

    private void admit(HostedRaftGroup group, RaftPeer newcomer) throws IOException {
        set(group, newcomer.getId(), newcomer);
        awaitVoting(group, newcomer.getId());
    }

    /** Returns the election priority, which is the same for all members so that none is preferred as leader. */
    private static int priority(HostedRaftGroup group) throws IOException {
        return group.division()
                .getRaftConf()
                .getCurrentPeers()
                .iterator()
                .next()
                .getPriority();
    }

    /**
     * Rebuilds the replicas of members that have requested it because they lost their most recent entries, and writes
     * the members' current addresses to the Raft configuration.
     *
     * @throws IOException for the same reasons as {@link #change}
     */
    public void refresh(UUID space) throws IOException {
        HostedRaftGroup group = host.group(space);
        for (HostPeer asking : host.peerHosts().rebuildRequests(space)) {
            atThisLevel(group, List.of(asking), () -> readmit(group, asking));
            host.peerHosts().rebuildRequests(space); // discards the requests that the host repeated in the meantime
        }
        Collection<RaftPeer> members = group.division().getRaftConf().getCurrentPeers();
        if (members.stream().anyMatch(member -> !withCurrentAddress(member).equals(HostPeer.of(member)))) {
            relocate(group, members);
        }
    }

    /**
     * Removes a member and adds it again with an empty replica. A host that had been replaced takes the place of
     * another member.
     */
    private void readmit(HostedRaftGroup group, HostPeer peer) throws IOException {
        LOG.log(
                Level.INFO,
                "space " + group.space() + ": rebuilding the replica at " + peer.address() + " from the leader's data");
        RaftPeerId id = RaftPeerId.valueOf(peer.id());
        RaftPeer member = group.division().getRaftConf().getPeer(id);
        if (member != null) {
            set(group, id, null);
        }
        invite(group, peer);
        admit(group, peer.toRaft(priority(group), RaftPeerRole.FOLLOWER));
        List<RaftPeer> members = List.copyOf(group.division().getRaftConf().getCurrentPeers());
        if (member == null && members.size() % 2 == 0) {
            for (RaftPeer other : members) {
                if (!other.getId().equals(id) && !other.getId().equals(host.peerId())) {
                    set(group, other.getId(), null);
                    return;
                }
            }
        }
    }

    /**
     * Writes the current addresses to the configuration. Also toggles the priority of all members, because Ratis
     * ignores a configuration in which only addresses differ.
     */
    private void relocate(HostedRaftGroup group, Collection<RaftPeer> members) throws IOException {
        int priority = priority(group) == 0 ? 1 : 0;
        List<RaftPeer> voters = new ArrayList<>();
        for (RaftPeer member : members) {
            voters.add(withCurrentAddress(member).toRaft(priority, RaftPeerRole.FOLLOWER));
        }
        set(group, voters, List.copyOf(group.division().getRaftConf().getCurrentPeers(RaftPeerRole.LISTENER)));
    }

    private HostPeer withCurrentAddress(RaftPeer member) {
        HostPeer self = host.self();
        HostPeer known = HostPeer.of(member);
        return self != null && self.id().equals(known.id())
                ? self
                : host.peerHosts().withCurrentAddress(known);
    }

    /** Adds or replaces the member with the given ID, or removes it if {@code voter} is null. */
    private void set(HostedRaftGroup group, RaftPeerId id, @Nullable RaftPeer voter) throws IOException {
        RaftConfiguration conf = group.division().getRaftConf();
        List<RaftPeer> voters = new ArrayList<>(conf.getCurrentPeers());
        List<RaftPeer> listeners = new ArrayList<>(conf.getCurrentPeers(RaftPeerRole.LISTENER));
        voters.removeIf(peer -> peer.getId().equals(id));
        listeners.removeIf(peer -> peer.getId().equals(id));
        if (voter != null) {
            voters.add(voter);
        }
        set(group, voters, listeners);
    }

    /** Waits until a new member can vote, which is only after the first message that finds it caught up. */
    private void awaitVoting(HostedRaftGroup group, RaftPeerId id) throws IOException {
        var reached = new CompletableFuture<Void>();
        host.ratis()
                .proof(RaftGroupId.valueOf(group.space()))
                .onResponse(id, group.division().getRaftConf(), () -> reached.complete(null));
        try {
            reached.get(VOTING_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while adding a replica", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(
                    "host " + id + " was added as a replica, but does not respond; check that it is running", e);
        }
    }

    /**
     * Removes a host, which need not be reachable.
     *
     * @throws IOException if this host is not the leader, or the other members are unreachable
     */
    public void remove(UUID space, String hostId) throws IOException {
        change(space, List.of(), List.of(hostId));
    }

    private void invite(HostedRaftGroup group, HostPeer newcomer) throws IOException {
        RaftPeer peer = newcomer.toRaft(0, RaftPeerRole.FOLLOWER);
        RaftGroupId id = RaftGroupId.valueOf(group.space());
        try (RaftClient client = RaftClient.newBuilder()
                .setProperties(host.ratis().properties())
                .setParameters(host.ratis().parameters())
                .setRaftGroup(RaftGroup.valueOf(id, peer))
                .setRetryPolicy(RetryPolicies.noRetry())
                .build()) {
            if (hasGroup(client, peer, id)) {
                return; // created by an earlier attempt
            }
            RaftClientReply reply = client.getGroupManagementApi(peer.getId()).add(RaftGroup.valueOf(id), false);
            if (!reply.isSuccess()) {
                throw new IOException(newcomer.address() + " did not create a replica", reply.getException());
            }
        }
    }

    /**
     * Returns whether a host already has the group. This is the only request for which Ratis throws gRPC's own
     * exception.
     */
    private static boolean hasGroup(RaftClient client, RaftPeer peer, RaftGroupId id) throws IOException {
        try {
            return client.getGroupManagementApi(peer.getId())
                    .list()
                    .getGroupIds()
                    .contains(id);
        } catch (StatusRuntimeException e) {
            throw new IOException(peer.getAddress() + " does not respond; check that it is running", e);
        }
    }

    private void set(HostedRaftGroup group, List<RaftPeer> voters, List<RaftPeer> listeners) throws IOException {
        RaftClientReply reply = host.ratis()
                .server()
                .setConfiguration(new SetConfigurationRequest(
                        group.client(),
                        host.peerId(),
                        RaftGroupId.valueOf(group.space()),
                        group.nextCall(),
                        voters,
                        listeners));
        if (!reply.isSuccess()) {
            throw new IOException("cannot change the replicas of space " + group.space(), reply.getException());
        }
    }
}
