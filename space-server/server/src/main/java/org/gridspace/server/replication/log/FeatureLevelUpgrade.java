package org.gridspace.server.replication.log;

import java.io.IOException;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.replication.peers.HostPeer;

/**
 * Raises the feature level of a space that this host leads, and checks that new replica hosts support the level. The
 * level is never raised while a replica host is being added. Confined to the space's thread.
 */
final class FeatureLevelUpgrade {
    private final CommandLog.Replica replica;
    /** The highest level requested since this replica became leader. The command may not have been applied yet. */
    private int requestedLevel;
    /** The number of hosts being added. The level is not raised until they can be queried too. */
    private int newcomers;

    FeatureLevelUpgrade(CommandLog.Replica replica) {
        this.replica = replica;
    }

    /** Resets the state when the replica becomes leader, at which point all earlier commands are resolved. */
    void begin() {
        requestedLevel = 0;
    }

    private int level() {
        return Math.max(requestedLevel, replica.level());
    }

    /** Raises the space to a level that all members support, unless a member is being added. */
    void raise(int level) {
        if (newcomers == 0 && level > level()) {
            requestedLevel = level;
            replica.raiseLevel(level);
        }
    }

    /**
     * Starts adding a host. If this method returns normally, {@link #admitted} must be called whether or not the host
     * is added.
     *
     * @param newest the highest feature level that the host supports
     * @throws IOException if the host does not support the space's level
     */
    void admit(HostPeer host, int newest) throws IOException {
        if (newest < level()) {
            throw new IOException(
                    host.address() + " runs an older release that does not support the space's feature level " + level()
                            + "; upgrade that host");
        }
        newcomers++;
    }

    /** Finishes adding a host, successfully or not. */
    void admitted() {
        newcomers--;
    }
}
