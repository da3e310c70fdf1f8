package org.gridspace.server.host;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** Tells operators which hosts keep a space that this one leads, whenever that changes: the command line shows all that is logged here. Confined to one thread. */
final class Keepers {
    private static final Logger LOG = System.getLogger(Keepers.class.getName());

    private final Map<UUID, Set<String>> told = new HashMap<>();

    /**
     * They are these now.
     *
     * @param others where the other ones are that vote
     * @param wanted how many there are to be, this one included
     */
    void are(UUID space, String name, Set<String> others, int wanted) {
        Set<String> before = told.put(space, Set.copyOf(others));
        if (others.equals(before)) {
            return;
        }
        int all = 1 + others.size();
        if (all < wanted) {
            LOG.log(
                    Level.WARNING,
                    "space " + name + " is kept by " + all + " of the " + wanted
                            + " hosts that --replicas asks for. It serves, and looks for more: hosts with --data that are registered with the same tracker");
        } else if (all > 1 || before != null) {
            LOG.log(
                    Level.INFO,
                    "space " + name + " is kept by " + all + " hosts: this one, which leads it"
                            + (others.isEmpty() ? "" : ", and " + String.join(", ", new TreeSet<>(others))));
        }
    }
}
