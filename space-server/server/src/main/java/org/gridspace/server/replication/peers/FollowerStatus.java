package org.gridspace.server.replication.peers;

/**
 * The status of a follower as seen by the leader.
 *
 * @param peer the follower's host
 * @param votes whether the follower votes; a new member does not until it has caught up
 * @param silentMillis the time since its last response
 * @param level the highest feature level that it supports, or 0 if unknown
 */
public record FollowerStatus(HostPeer peer, boolean votes, long silentMillis, int level) {
    /** The time without a response after which a follower is shown as not responding. */
    public static final long SILENT_MILLIS = 5_000;
}
