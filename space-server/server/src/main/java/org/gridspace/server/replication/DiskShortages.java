package org.gridspace.server.replication;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.gridspace.server.replication.peers.FollowerStatus;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.TransferRoom;

/** Remembers the hosts that have recently refused the data of a space for lack of room. Thread-safe. */
final class DiskShortages {
    /** A host that still lacks room reports again within this time, because the leader repeats the transfer. */
    private static final long LIFETIME_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<String, Report> reports = new LinkedHashMap<>();

    private record Report(HostPeer host, TransferRoom room, long nanos) {}

    synchronized void record(HostPeer host, TransferRoom room, long nowNanos) {
        reports.put(host.id(), new Report(host, room, nowNanos));
    }

    synchronized void forget(String hostId) {
        reports.remove(hostId);
    }

    /** Returns the followers with their shortages, and then the hosts that a shortage keeps from becoming followers. */
    synchronized List<FollowerStatus> addTo(List<FollowerStatus> followers, long nowNanos) {
        reports.values().removeIf(report -> !report.room.isLacking() || nowNanos - report.nanos > LIFETIME_NANOS);
        Map<String, FollowerStatus> all = new LinkedHashMap<>();
        followers.forEach(follower -> all.put(follower.peer().id(), follower));
        reports.forEach((id, report) -> all.put(
                id,
                all.getOrDefault(id, new FollowerStatus(report.host, false, 0, 0))
                        .with(report.room)));
        return List.copyOf(all.values());
    }
}
