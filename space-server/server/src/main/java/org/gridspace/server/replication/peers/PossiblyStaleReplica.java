package org.gridspace.server.replication.peers;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * A replica that may be missing its most recent entries, because the machine crashed before they were synced or the
 * directory is out of date. It must not vote, because it could help to form a majority that lacks acknowledged entries.
 * The replica stays closed until the leader rebuilds it. If so many hosts crashed that no leader can be elected, the
 * replica stays closed until all replica hosts of the space have responded. Immutable.
 *
 * @param members all voting members, including this host
 * @param self the ID of this host
 * @param kept the status of the stored replica
 */
public record PossiblyStaleReplica(List<HostPeer> members, String self, ReplicaStatus kept) {
    public PossiblyStaleReplica {
        members = List.copyOf(members);
    }

    /**
     * Returns an instance for a replica that is probably complete. Enough members to form a majority with this host
     * must confirm that.
     */
    public static PossiblyStaleReplica unconfirmed(List<HostPeer> members, String self, LogEnd last) {
        return new PossiblyStaleReplica(
                members, self, new ReplicaStatus(ReplicaStatus.State.CLOSED, last.term(), last.index()));
    }

    public boolean isUnconfirmed() {
        return kept.state() == ReplicaStatus.State.CLOSED;
    }

    /** Returns a copy for a replica that is now known to be missing entries. */
    public PossiblyStaleReplica confirmed() {
        return new PossiblyStaleReplica(
                members, self, new ReplicaStatus(ReplicaStatus.State.DOUBTFUL, kept.term(), kept.index()));
    }

    /** Returns the members that have not responded. */
    public List<HostPeer> unresponsive(Map<String, ReplicaStatus> answers) {
        return members.stream()
                .filter(member -> !member.id().equals(self) && !answers.containsKey(member.id()))
                .toList();
    }

    /**
     * Returns whether this replica may resume with the data it has. The doubtful replicas with the most up-to-date logs
     * resume, but only as many as are needed for a majority together with the open replicas. A leader then needs the
     * votes of all of them, so its log is at least as up to date as any other.
     *
     * @param answers the statuses of all other members
     */
    public boolean mayResume(Map<String, ReplicaStatus> answers) {
        Collection<ReplicaStatus> others = answers.values();
        if (kept.index() < 0 || others.stream().anyMatch(other -> other.state() == ReplicaStatus.State.LED)) {
            return false; // this replica has no data, or a leader exists that will rebuild it
        }
        long open = others.stream()
                .filter(other -> other.state() == ReplicaStatus.State.LEADERLESS)
                .count();
        long before = answers.entrySet().stream()
                .filter(other -> other.getValue().state() == ReplicaStatus.State.DOUBTFUL)
                .filter(other -> isBefore(other.getKey(), other.getValue()))
                .count();
        return open + before < members.size() / 2 + 1;
    }

    private boolean isBefore(String other, ReplicaStatus theirs) {
        int more = theirs.compareTo(kept);
        return more > 0 || (more == 0 && other.compareTo(self) < 0);
    }
}
