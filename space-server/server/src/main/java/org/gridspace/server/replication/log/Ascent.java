package org.gridspace.server.replication.log;

import java.io.IOException;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.replication.peers.HostPeer;

/**
 * Lets a space that is led here rise to another level, and hosts become members that can follow it: never both at once. Confined to the
 * space's thread.
 */
final class Ascent {
    private final CommandLog.Replica replica;
    /** What the replica was let rise to since it leads; the command for that may still be on its way. */
    private int allowed;
    /** How many hosts are becoming members: the space rises when they can be asked, too. */
    private int newcomers;

    Ascent(CommandLog.Replica replica) {
        this.replica = replica;
    }

    /** The replica leads anew: what was on its way before is settled. */
    void begin() {
        allowed = 0;
    }

    private int level() {
        return Math.max(allowed, replica.level());
    }

    /** All members can follow to this level. */
    void rise(int level) {
        if (newcomers == 0 && level > level()) {
            allowed = level;
            replica.rise(level);
        }
    }

    /**
     * Another host is to become a member; {@link #admitted} follows, whatever comes of it.
     *
     * @param newest the newest level that it can follow
     * @throws IOException if it can't follow the space
     */
    void admit(HostPeer host, int newest) throws IOException {
        if (newest < level()) {
            throw new IOException(host.address() + " runs an older release, which can't follow a space at level "
                    + level() + ": start the present one there");
        }
        newcomers++;
    }

    /** The host is a member, or won't be. */
    void admitted() {
        newcomers--;
    }
}
