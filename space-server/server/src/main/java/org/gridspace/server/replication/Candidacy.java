package org.gridspace.server.replication;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * A follower's when the leader is gone for certain. The followers tell each other how far their logs go; only the one that goes furthest
 * stands for election, so that votes don't split, and only if a majority is there. It stands as if the leader had handed over to it, which
 * Ratis knows how to do; votes decide, as always.
 */
final class Candidacy {
    private static final Logger LOG = System.getLogger(Candidacy.class.getName());
    private static final long ANSWER_MILLIS = 1000;

    private final RaftHost host;
    private final HostedGroup group;
    private final RaftPeer leader;

    /** Of this host, after that leader. */
    Candidacy(RaftHost host, HostedGroup group, RaftPeer leader) {
        this.host = host;
        this.group = group;
        this.leader = leader;
    }

    /** A replica that votes alone, and has just been opened again, needn't wait to hear of a leader. */
    static void standAlone(RaftHost host, HostedGroup group) throws IOException {
        new Candidacy(host, group, group.division().getPeer()).standOrWait();
    }

    /** Asks the others and stands if it is this one's turn. Doesn't wait. */
    void consider() {
        List<CompletableFuture<Boolean>> answers = new ArrayList<>();
        int voters = 0;
        try {
            for (RaftPeer voter : group.division().getRaftConf().getCurrentPeers()) {
                voters++;
                if (!voter.getId().equals(leader.getId()) && !voter.getId().equals(host.peerId())) {
                    answers.add(ask(voter));
                }
            }
        } catch (IOException e) {
            return; // the group is closed
        }
        int majority = voters / 2 + 1;
        CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, ANSWER_MILLIS, TimeUnit.MILLISECONDS)
                .whenComplete((all, someUnreachable) -> host.inBackground(() -> decide(answers, majority)));
    }

    /** Whether this one's log goes further than that voter's. */
    private CompletableFuture<Boolean> ask(RaftPeer voter) {
        var answer = new CompletableFuture<Boolean>();
        host.inBackground(() -> {
            try {
                answer.complete(isAheadOf(voter.getId()));
            } catch (IOException | RuntimeException e) {
                answer.completeExceptionally(e);
            }
        });
        return answer;
    }

    /** Asks in the form of a vote before the vote, which changes nothing. */
    private boolean isAheadOf(RaftPeerId voter) throws IOException {
        RaftServer.Division division = group.division();
        TermIndex own = division.getRaftLog().getLastEntryTermIndex();
        RequestVoteReplyProto answer = host.server()
                .getServerRpc()
                .requestVote(RequestVoteRequestProto.newBuilder()
                        .setServerRequest(request(host.peerId(), voter))
                        .setCandidateTerm(division.getInfo().getCurrentTerm())
                        .setPreVote(true)
                        .setCandidateLastEntry(own.toProto())
                        .build());
        int order = own.compareTo(TermIndex.valueOf(answer.getLastEntry()));
        return order > 0 || order == 0 && host.peerId().toString().compareTo(voter.toString()) > 0;
    }

    private void decide(List<CompletableFuture<Boolean>> answers, int majority) {
        List<Boolean> given = answers.stream()
                .filter(answer -> answer.isDone() && !answer.isCompletedExceptionally())
                .map(CompletableFuture::join)
                .toList();
        if (1 + given.size() < majority || given.contains(false)) {
            return;
        }
        standOrWait();
    }

    private void standOrWait() {
        try {
            boolean stands = stand();
            LOG.log(
                    Level.INFO,
                    "space " + group.space() + ": this replica " + (stands ? "stands" : "can't stand")
                            + " for election");
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "space " + group.space() + ": the next leader comes with the time of an election", e);
        }
    }

    private boolean stand() throws IOException {
        TermIndex own = group.division().getRaftLog().getLastEntryTermIndex();
        return host.server()
                .startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                        .setServerRequest(request(leader.getId(), host.peerId()))
                        .setLeaderLastEntry(own == null ? TermIndexProto.getDefaultInstance() : own.toProto())
                        .build())
                .getServerReply()
                .getSuccess();
    }

    private RaftRpcRequestProto.Builder request(RaftPeerId from, RaftPeerId to) {
        var member = RaftGroupMemberId.valueOf(from, RaftGroupId.valueOf(group.space()));
        return ClientProtoUtils.toRaftRpcRequestProtoBuilder(member, to).setCallId(group.nextCall());
    }
}
