package org.gridspace.server.replication;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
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
import org.gridspace.server.replication.log.RatisLog;
import org.gridspace.server.replication.peers.Facts;
import org.gridspace.server.replication.peers.FollowerView;
import org.gridspace.server.replication.peers.HostLine;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.Roster;
import org.jspecify.annotations.Nullable;

/**
 * Who keeps replicas of the spaces that this host leads. Everything here blocks, a newcomer's catching up included, and may fail if the
 * leader changes meanwhile; then {@link #of} tells what has become of it. Thread-safe; one change of a space at a time.
 */
public final class Members {
    private static final int VOTING_SECONDS = 30;
    /** For one that an operator has chosen, and that may be busy. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final Logger LOG = System.getLogger(Members.class.getName());

    private final RaftHost host;

    Members(RaftHost host) {
        this.host = host;
    }

    /** Whether this host leads the space. */
    public boolean leads(UUID space) throws IOException {
        return host.group(space).leads();
    }

    /** What this host, as the leader, knows of the other members; empty if it doesn't lead. */
    public List<FollowerView> of(UUID space) throws IOException {
        RaftServer.Division division = host.group(space).division();
        RaftConfiguration conf = division.getRaftConf();
        List<FollowerView> views = new ArrayList<>();
        if (division.getInfo().isLeader()) {
            for (ServerRpcProto follower :
                    division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
                RaftPeerId id = RaftPeerId.valueOf(follower.getId().getId());
                RaftPeer voter = conf.getPeer(id, RaftPeerRole.FOLLOWER);
                RaftPeer peer = voter != null ? voter : conf.getPeer(id, RaftPeerRole.LISTENER);
                if (peer != null) {
                    HostPeer member = now(peer);
                    Facts facts = host.neighbours().facts(member);
                    views.add(new FollowerView(
                            member,
                            voter != null,
                            follower.getLastRpcElapsedTimeMs(),
                            facts == null ? 0 : facts.level()));
                }
            }
        }
        return views;
    }

    /** Answers who the members are, after the change that is asked for. */
    Roster roster(Roster.Question question) throws IOException {
        UUID space = question.space();
        HostPeer self = host.self();
        if (self == null || !leads(space)) {
            throw new IOException("this host doesn't lead the space any more: try again");
        }
        Roster.Change change = question.change();
        if (change != null) {
            if (change.leaver().equals(self.id())) {
                throw new IOException(
                        self.address() + " leads the space: end that host, and another one takes its place");
            }
            requireAnswer(change.newcomer());
            change(space, List.of(change.newcomer()), List.of(change.leaver()));
        }
        return new Roster(self, of(space), host.group(space).log().level(), host.level());
    }

    private void requireAnswer(HostPeer newcomer) throws IOException {
        if (host.neighbours().ask(newcomer, PATIENCE) == null) {
            throw new IOException(newcomer.address() + " doesn't answer");
        }
    }

    /**
     * Adds a host, as {@link #change} does.
     *
     * @throws IOException if the host refuses or can't be reached, this one doesn't lead, or the newcomer doesn't catch up
     */
    public void add(UUID space, HostPeer newcomer) throws IOException {
        change(space, List.of(newcomer), List.of());
    }

    /**
     * Adds and removes hosts, one after the other, newcomers first. They are asked to keep a replica, catch up without a vote (Ratis
     * stages them), and then vote. (A listener that is made a voter never takes part in elections in Ratis 3.3.0, and it refuses to add as
     * many at once as there are.) Those that are removed may be gone.
     *
     * @throws IOException if a newcomer refuses, can't be reached or doesn't catch up, or this host doesn't lead; earlier changes stay
     */
    public void change(UUID space, Collection<HostPeer> newcomers, Collection<String> leavers) throws IOException {
        HostedGroup group = host.group(space);
        atThisLevel(group, newcomers, () -> {
            for (HostPeer newcomer : newcomers) {
                invite(group, newcomer);
            }
            for (HostPeer newcomer : newcomers) {
                admit(group, newcomer.toRaft(priority(group), RaftPeerRole.FOLLOWER));
            }
            for (String leaver : leavers) {
                set(group, RaftPeerId.valueOf(leaver), null);
            }
        });
    }

    /** Changes members while the space stays at its level, which all newcomers can follow. */
    private void atThisLevel(HostedGroup group, Collection<HostPeer> newcomers, RatisLog.Task change)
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
        Facts facts = host.neighbours().ask(newcomer, HostLine.ACQUAINTANCE);
        if (facts == null) {
            throw new IOException(newcomer.address() + " doesn't answer");
        }
        return facts.level();
    }

    /** Whether a host answers, and can follow the space as it is. */
    public boolean canFollow(UUID space, HostPeer candidate) throws IOException {
        Facts facts = host.neighbours().ask(candidate, HostLine.ACQUAINTANCE);
        return facts != null && facts.level() >= host.group(space).log().level();
    }

    private void admit(HostedGroup group, RaftPeer newcomer) throws IOException {
        set(group, newcomer.getId(), newcomer);
        awaitVoting(group, newcomer.getId());
    }

    /** The priority that all members have: nobody leads rather than others. */
    private static int priority(HostedGroup group) throws IOException {
        return group.division()
                .getRaftConf()
                .getCurrentPeers()
                .iterator()
                .next()
                .getPriority();
    }

    /**
     * Gives members their replica anew that have asked for it because they have lost the last moments of it, and lets all members know where the
     * others are now.
     *
     * @throws IOException as {@link #change}
     */
    public void refresh(UUID space) throws IOException {
        HostedGroup group = host.group(space);
        for (HostPeer asking : host.neighbours().returning(space)) {
            atThisLevel(group, List.of(asking), () -> readmit(group, asking));
            host.neighbours().returning(space); // it has asked again until it was heard
        }
        Collection<RaftPeer> members = group.division().getRaftConf().getCurrentPeers();
        if (members.stream().anyMatch(member -> !now(member).equals(HostPeer.of(member)))) {
            relocate(group, members);
        }
    }

    /** One that had been replaced meanwhile takes another one's place. */
    private void readmit(HostedGroup group, HostPeer peer) throws IOException {
        LOG.log(Level.INFO, "space " + group.space() + ": " + peer.address() + " gets its replica anew");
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

    /** Ratis takes a configuration with nothing but new addresses for the old one: so the priority of all changes, too. */
    private void relocate(HostedGroup group, Collection<RaftPeer> members) throws IOException {
        int priority = priority(group) == 0 ? 1 : 0;
        List<RaftPeer> voters = new ArrayList<>();
        for (RaftPeer member : members) {
            voters.add(now(member).toRaft(priority, RaftPeerRole.FOLLOWER));
        }
        set(group, voters, List.copyOf(group.division().getRaftConf().getCurrentPeers(RaftPeerRole.LISTENER)));
    }

    private HostPeer now(RaftPeer member) {
        HostPeer self = host.self();
        HostPeer known = HostPeer.of(member);
        return self != null && self.id().equals(known.id())
                ? self
                : host.neighbours().now(known);
    }

    /** Puts a voter in the place of what there is under its id; null removes it. */
    private void set(HostedGroup group, RaftPeerId id, @Nullable RaftPeer voter) throws IOException {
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

    /** A newcomer takes part in elections only after the first message that finds it caught up. */
    private void awaitVoting(HostedGroup group, RaftPeerId id) throws IOException {
        var reached = new CompletableFuture<Void>();
        host.proof(RaftGroupId.valueOf(group.space()))
                .reach(id, group.division().getRaftConf(), () -> reached.complete(null));
        try {
            reached.get(VOTING_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while a member was added", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("member " + id + " was added, but doesn't answer", e);
        }
    }

    /**
     * Removes a host, which may be gone.
     *
     * @throws IOException if this host doesn't lead, or the others can't be reached
     */
    public void remove(UUID space, String hostId) throws IOException {
        change(space, List.of(), List.of(hostId));
    }

    private void invite(HostedGroup group, HostPeer newcomer) throws IOException {
        RaftPeer peer = newcomer.toRaft(0, RaftPeerRole.FOLLOWER);
        RaftGroupId id = RaftGroupId.valueOf(group.space());
        try (RaftClient client = RaftClient.newBuilder()
                .setProperties(host.properties())
                .setParameters(host.parameters())
                .setRaftGroup(RaftGroup.valueOf(id, peer))
                .setRetryPolicy(RetryPolicies.noRetry())
                .build()) {
            if (holds(client, peer, id)) {
                return; // since an earlier attempt
            }
            RaftClientReply reply = client.getGroupManagementApi(peer.getId()).add(RaftGroup.valueOf(id), false);
            if (!reply.isSuccess()) {
                throw new IOException(newcomer.address() + " keeps no replica", reply.getException());
            }
        }
    }

    /** The one question whose failure Ratis passes on as gRPC's own exception. */
    private static boolean holds(RaftClient client, RaftPeer peer, RaftGroupId id) throws IOException {
        try {
            return client.getGroupManagementApi(peer.getId())
                    .list()
                    .getGroupIds()
                    .contains(id);
        } catch (StatusRuntimeException e) {
            throw new IOException(peer.getAddress() + " doesn't answer", e);
        }
    }

    private void set(HostedGroup group, List<RaftPeer> voters, List<RaftPeer> listeners) throws IOException {
        RaftClientReply reply = host.server()
                .setConfiguration(new SetConfigurationRequest(
                        group.client(),
                        host.peerId(),
                        RaftGroupId.valueOf(group.space()),
                        group.nextCall(),
                        voters,
                        listeners));
        if (!reply.isSuccess()) {
            throw new IOException(
                    "the members of space " + group.space() + " couldn't be changed", reply.getException());
        }
    }
}
