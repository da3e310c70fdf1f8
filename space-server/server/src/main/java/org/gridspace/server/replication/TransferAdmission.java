package org.gridspace.server.replication;

import java.io.IOException;
import java.util.UUID;
import org.gridspace.server.log.DiskRoom;
import org.gridspace.server.replication.peers.TransferRoom;

/**
 * Decides whether this host has room for a snapshot that a leader has begun to send, and tells the other members. A
 * replica that lacks room only because of its own old copy has itself rebuilt. Immutable.
 */
record TransferAdmission(RaftHost host) {
    /** Throws unless a transfer of the given size fits into the free space. */
    void requireRoom(UUID space, long bytes) throws IOException {
        DiskRoom disk = host.disk().measure();
        HostedRaftGroup group = host.group(space);
        boolean fits = disk.size() == 0 || bytes <= disk.free();
        long oldCopy = group.votes() ? group.log().machine().snapshotStore().folderBytes() : 0;
        long gain = Math.max(0, oldCopy - disk.margin() / 2); // the ballast file may grow into the freed room
        var room = new TransferRoom(bytes, fits ? bytes : disk.free() + gain);
        host.inBackground(() -> {
            boolean canBeRemoved = host.peerHosts().reportRoom(group, room);
            if (!fits && !room.isLacking() && canBeRemoved) {
                group.closeForRebuild();
            }
        });
        if (!fits) {
            throw new IOException(
                    room.isLacking()
                            ? room.text() + "; make room on " + disk.disk() + ", or move the replica to another host"
                            : "its old copy takes the room on " + disk.disk()
                                    + ", and is deleted once a majority of the other replicas has agreed");
        }
    }
}
