package org.gridspace.server.replication;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.server.replication.peers.ReplicaStatus;

/**
 * Waits until the reopened replicas of a host count for the majority of their spaces again, so that the next host can be
 * stopped safely. A follower catches up in rounds: each round applies the entries that the leader had committed when the
 * round began. A short round proves that the follower is close behind the leader. Confined to one thread.
 */
public final class ReplicaCatchUp {
    private static final Logger LOG = System.getLogger(ReplicaCatchUp.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long CHECK_INTERVAL_MILLIS = 100;
    private static final long SHORT_ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    /** The number of consecutive polls that must find no majority. A single reply may be late on a busy machine. */
    private static final int POLLS_WITHOUT_MAJORITY = 2;

    private final HostedRaftGroup group;
    private long roundEndIndex = -1;
    private long roundStartNanos;
    private int pollsWithoutMajority;

    private ReplicaCatchUp(HostedRaftGroup group) {
        this.group = group;
    }

    /**
     * Waits for all replicas of the host, for at most a minute. Does not wait for a space that cannot have a leader
     * because too few of its hosts are running.
     */
    public static void await(RaftHost host) throws InterruptedException {
        await(host, TIMEOUT);
    }

    /** Waits like {@link #await(RaftHost)}, but for at most the given time. */
    public static void await(RaftHost host, Duration timeout) throws InterruptedException {
        List<ReplicaCatchUp> pending = new ArrayList<>();
        host.allGroups().stream()
                .filter(HostedRaftGroup::rejoins)
                .forEach(group -> pending.add(new ReplicaCatchUp(group)));
        long start = System.nanoTime();
        while (!pending.isEmpty() && !host.isClosing()) {
            if (pending.stream().anyMatch(replica -> !replica.knowsLeader())) {
                host.peerHosts().poll();
            }
            pending.removeIf(replica -> replica.isGone(host)
                    || replica.lacksMajority(host.peerHosts().lastReplies(replica.group.space()))
                    || replica.hasCaughtUp(System.nanoTime()));
            if (System.nanoTime() - start > timeout.toNanos()) {
                pending.forEach(replica -> replica.warn(timeout));
                return;
            } else if (!pending.isEmpty()) {
                TimeUnit.MILLISECONDS.sleep(CHECK_INTERVAL_MILLIS);
            }
        }
    }

    private boolean knowsLeader() {
        return group.status().state() == ReplicaStatus.State.LED;
    }

    private boolean isGone(RaftHost host) {
        return group.wasRemoved()
                || host.isDestroyed(group.space())
                || !host.allGroups().contains(group);
    }

    private boolean lacksMajority(Collection<ReplicaStatus> others) {
        long voters = count(others, ReplicaStatus.State.LEADERLESS)
                + (group.status().state() == ReplicaStatus.State.DOUBTFUL ? 0 : 1);
        boolean mayHaveLeader = knowsLeader()
                || count(others, ReplicaStatus.State.LED) > 0
                || voters > (group.others().size() + 1) / 2;
        pollsWithoutMajority = mayHaveLeader ? 0 : pollsWithoutMajority + 1;
        return pollsWithoutMajority >= POLLS_WITHOUT_MAJORITY;
    }

    private static long count(Collection<ReplicaStatus> statuses, ReplicaStatus.State state) {
        return statuses.stream().filter(status -> status.state() == state).count();
    }

    private boolean hasCaughtUp(long nowNanos) {
        try {
            long committed = knowsLeader() ? group.leaderCommitIndex() : -1;
            if (committed < 0 || !group.votes()) {
                return false;
            }
            long applied = group.division().getInfo().getLastAppliedIndex();
            if (applied < roundEndIndex) {
                return false;
            }
            boolean wasShort = roundEndIndex >= 0 && nowNanos - roundStartNanos < SHORT_ROUND_NANOS;
            roundEndIndex = committed;
            roundStartNanos = nowNanos;
            return wasShort || applied >= committed;
        } catch (IOException e) {
            return false; // the replica is not open yet
        }
    }

    private void warn(Duration timeout) {
        LOG.log(
                Level.WARNING,
                "space " + group.space() + ": the replica on this host has not caught up after " + timeout.toSeconds()
                        + " s, and keeps trying. Stopping another host of the space now may interrupt its clients");
    }
}
