package org.gridspace.worker.peer;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The workers that have sent wrong data for one job. A member may have many workers, of which one has a faulty disk, so
 * the whole member is banned only after several of its workers. A lender is banned at once. Thread-safe.
 */
final class BannedPeers {
    private static final Logger LOG = System.getLogger(BannedPeers.class.getName());
    private static final int MAX_PER_PARTY = 3;

    private final UUID job;
    private final Set<String> workers = new HashSet<>();
    private final Map<String, Integer> countByParty = new HashMap<>();

    BannedPeers(UUID job) {
        this.job = job;
    }

    synchronized void add(Holder holder, boolean isLender, String reason) {
        if (workers.add(holder.name())) {
            countByParty.merge(holder.party(), isLender ? MAX_PER_PARTY : 1, Integer::sum);
            LOG.log(
                    Level.WARNING,
                    "Worker " + holder.name() + " sent wrong data for job " + job + "; this worker downloads nothing"
                            + " more from it for the job: " + reason);
        }
    }

    synchronized boolean contains(Holder holder) {
        return !workers.isEmpty()
                && (workers.contains(holder.name()) || countByParty.getOrDefault(holder.party(), 0) >= MAX_PER_PARTY);
    }
}
