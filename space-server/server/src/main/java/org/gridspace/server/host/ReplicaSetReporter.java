package org.gridspace.server.host;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.gridspace.common.QuantityFormat;

/**
 * Logs which hosts replicate a space that this host leads, whenever that set changes. The command line shows the INFO
 * messages of this logger by default. Confined to one thread.
 */
final class ReplicaSetReporter {
    private static final Logger LOG = System.getLogger(ReplicaSetReporter.class.getName());

    private final Map<UUID, Set<String>> reported = new HashMap<>();

    /**
     * Logs the current replica hosts if they have changed.
     *
     * @param others the addresses of the other voting replicas
     * @param wanted the desired number of replicas, including this one
     */
    void report(UUID space, String name, Set<String> others, int wanted) {
        Set<String> before = reported.put(space, Set.copyOf(others));
        if (others.equals(before)) {
            return;
        }
        int all = 1 + others.size();
        if (all < wanted) {
            LOG.log(
                    Level.WARNING,
                    "space " + name + " has only " + all + " of the " + wanted
                            + " replicas requested by --replicas, so it "
                            + (all > wanted / 2 ? "tolerates fewer host failures" : "refuses writes")
                            + ". It looks for more hosts; they must"
                            + " run with --data and use the same tracker");
        } else if (all > 1 || before != null) {
            LOG.log(
                    Level.INFO,
                    "space " + name + " has " + QuantityFormat.count(all, "replica") + ": this host (the leader)"
                            + (others.isEmpty() ? "" : " and " + String.join(", ", new TreeSet<>(others))));
        }
    }
}
