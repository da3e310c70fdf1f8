package org.gridspace.server.replication.peers;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * A replica whose last entries may be missing, because the machine went down before they were on its disk, or because the directory is an old one. It mustn't vote: it could help to a
 * majority that has forgotten something. So it stays closed until the leader gives it everything anew, or, if too many went down for
 * there to be a leader, until all members have been heard. Immutable.
 *
 * @param members all that vote, with this host
 * @param self this host
 * @param kept what is there
 */
public record SuspectedReplica(List<HostPeer> members, String self, Holding kept) {
    public SuspectedReplica {
        members = List.copyOf(members);
    }

    /** Perhaps there's nothing missing: so many members as make a majority with this host are to say it. */
    public static SuspectedReplica suspicion(List<HostPeer> members, String self, LogEnd last) {
        return new SuspectedReplica(members, self, new Holding(Holding.State.CLOSED, last.term(), last.index()));
    }

    public boolean isSuspicion() {
        return kept.state() == Holding.State.CLOSED;
    }

    /** The same, now that something is known to be missing. */
    public SuspectedReplica confirmed() {
        return new SuspectedReplica(members, self, new Holding(Holding.State.DOUBTFUL, kept.term(), kept.index()));
    }

    /** The members whose answers are missing. */
    public List<HostPeer> unheard(Map<String, Holding> answers) {
        return members.stream()
                .filter(member -> !member.id().equals(self) && !answers.containsKey(member.id()))
                .toList();
    }

    /**
     * Whether this replica goes on with what it has. Of the doubtful ones those that have kept most do, and only as many as make a majority
     * with those that are open: since all of these have to vote for whoever leads, it is one that has kept no less than any other.
     *
     * @param answers those of all other members
     */
    public boolean isOver(Map<String, Holding> answers) {
        Collection<Holding> others = answers.values();
        if (kept.index() < 0 || others.stream().anyMatch(other -> other.state() == Holding.State.LED)) {
            return false; // there's nothing to go on with, or a leader that has heard it and adds this host anew
        }
        long open = others.stream()
                .filter(other -> other.state() == Holding.State.LEADERLESS)
                .count();
        long before = answers.entrySet().stream()
                .filter(other -> other.getValue().state() == Holding.State.DOUBTFUL)
                .filter(other -> isBefore(other.getKey(), other.getValue()))
                .count();
        return open + before < members.size() / 2 + 1;
    }

    private boolean isBefore(String other, Holding theirs) {
        int more = theirs.compareTo(kept);
        return more > 0 || (more == 0 && other.compareTo(self) < 0);
    }
}
