package org.gridspace.server.replication.peers;

/**
 * What a leader knows of another member.
 *
 * @param peer who it is
 * @param votes whether it votes; a newcomer doesn't at first
 * @param silentMillis how long ago it answered last
 * @param level the newest level of a space that it can follow; 0 if it hasn't said so
 */
public record FollowerView(HostPeer peer, boolean votes, long silentMillis, int level) {}
