package org.gridspace.server.replication.peers;

import org.gridspace.wire.WireLimits;

/**
 * The status of a follower as seen by the leader.
 *
 * @param peer the follower's host
 * @param votes whether the follower votes; a new member does not until it has caught up
 * @param silentMillis the time since its last response
 * @param level the highest feature level that it supports, or 0 if unknown
 * @param room the sizes for which it has refused the leader's data, or {@link TransferRoom#NONE}
 */
public record FollowerStatus(HostPeer peer, boolean votes, long silentMillis, int level, TransferRoom room) {
    /** The time without a response after which a follower is shown as not responding. */
    public static final long SILENT_MILLIS = WireLimits.SILENT_REPLICA_MILLIS;

    /** Describes a follower that has refused nothing. */
    public FollowerStatus(HostPeer peer, boolean votes, long silentMillis, int level) {
        this(peer, votes, silentMillis, level, TransferRoom.NONE);
    }

    /** Returns the words with which commands and the console describe the follower. */
    public String role() {
        return room.isLacking() ? "lacks disk space" : votes ? "follows" : "catches up";
    }

    /** Returns a copy for a follower that has refused the leader's data. */
    public FollowerStatus with(TransferRoom lacking) {
        return new FollowerStatus(peer, votes, silentMillis, level, lacking);
    }
}
