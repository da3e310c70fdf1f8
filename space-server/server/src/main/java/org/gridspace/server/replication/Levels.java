package org.gridspace.server.replication;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import org.gridspace.server.replication.peers.Facts;
import org.gridspace.server.replication.peers.HostLine;
import org.gridspace.server.replication.peers.HostPeer;

/**
 * Lets the spaces that this host leads among several rise as soon as all members can follow: they are asked each time, and all have to answer, for a
 * host may be back with an older release. Thread-safe.
 */
final class Levels {
    private static final Logger LOG = System.getLogger(Levels.class.getName());

    private final RaftHost host;

    Levels(RaftHost host) {
        this.host = host;
    }

    /** Asks whoever has to be asked. Blocks. */
    void look() {
        for (HostedGroup group : host.seatedGroups()) {
            if (group.log().level() < host.level() && group.leads()) {
                rise(group);
            }
        }
    }

    private void rise(HostedGroup group) {
        int level = host.level();
        List<HostPeer> asked = group.others();
        for (HostPeer member : asked) {
            Facts facts = host.neighbours().ask(member, HostLine.ACQUAINTANCE);
            if (facts == null) {
                return;
            }
            level = Math.min(level, facts.level());
        }
        if (level > group.log().level()) {
            int all = level;
            LOG.log(Level.DEBUG, "space " + group.space() + ": all members can follow to level " + all);
            group.log().execute(() -> riseWith(group, asked, all), () -> {});
        }
    }

    /** Nobody may have become a member since the question; while somebody does, the log itself waits. */
    private static void riseWith(HostedGroup group, List<HostPeer> asked, int level) {
        if (group.others().equals(asked)) {
            group.log().rise(level);
        }
    }
}
