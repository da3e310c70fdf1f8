package org.gridspace.server.replication;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import org.gridspace.server.replication.peers.ExtensionFields;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.HostRpc;

/**
 * Raises the feature level of the replicated spaces that this host leads, as soon as all replica hosts of a space
 * support the higher level. Every attempt queries all of these hosts and needs all replies, because a host may have
 * restarted with an older release. Thread-safe.
 */
final class FeatureLevelNegotiator {
    private static final Logger LOG = System.getLogger(FeatureLevelNegotiator.class.getName());

    private final RaftHost host;

    FeatureLevelNegotiator(RaftHost host) {
        this.host = host;
    }

    /** Queries the members of each space whose level is below this host's, and raises the level if possible. Blocks. */
    void raiseLevels() {
        for (HostedRaftGroup group : host.allGroups()) {
            if (group.log().level() < host.level() && group.leads()) {
                negotiate(group);
            }
        }
    }

    private void negotiate(HostedRaftGroup group) {
        int level = host.level();
        List<HostPeer> asked = group.others();
        for (HostPeer member : asked) {
            ExtensionFields facts = host.peerHosts().queryFields(member, HostRpc.FIRST_CONTACT_TIMEOUT);
            if (facts == null) {
                return;
            }
            level = Math.min(level, facts.level());
        }
        if (level > group.log().level()) {
            int all = level;
            LOG.log(Level.DEBUG, "space " + group.space() + ": all members support feature level " + all);
            group.log().execute(() -> raiseIfSameMembers(group, asked, all), () -> {});
        }
    }

    /**
     * Raises the level unless the members have changed since they were queried. While a member is being added, the log
     * itself holds the level.
     */
    private static void raiseIfSameMembers(HostedRaftGroup group, List<HostPeer> asked, int level) {
        if (group.others().equals(asked)) {
            group.log().raiseLevel(level);
        }
    }
}
