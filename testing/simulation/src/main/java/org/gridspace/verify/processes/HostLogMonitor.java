package org.gridspace.verify.processes;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the hosts' logs to track the replicas, the leader and the feature level of the space under test. The patterns
 * must match the log messages of both this release and the previous one, because an upgrade test runs hosts of both
 * releases. Thread-safe.
 */
final class HostLogMonitor {
    private static final Pattern SPACE_STARTED =
            Pattern.compile("Space " + HostProcessHandle.SPACE + " \\((\\S+)\\) at ");
    private static final Pattern BECAME_LEADER = Pattern.compile("space (\\S+): this replica leads");
    private static final Pattern REPLICA_ADDED = Pattern.compile("space (\\S+) is kept at (\\S+), too");

    private static final Pattern LEVEL = Pattern.compile("space (\\S+) is at level (\\d+)");
    private static final Pattern REPLICA_STALE = Pattern.compile("space (\\S+): this host has missed something of it");

    private final Map<String, Integer> levels = new HashMap<>();
    private final Map<String, Term> terms = new HashMap<>();
    private final Map<String, Set<String>> members = new HashMap<>();
    private String space = "";
    private int staleReplicaReports;

    /**
     * The term of one leader.
     *
     * @param host the leader's host number
     * @param sinceNanos the {@link System#nanoTime} at which the term started
     */
    record Term(int host, long sinceNanos) {}

    /** Processes a line that a host has logged. */
    synchronized void onLogLine(int host, String line) {
        Matcher started = SPACE_STARTED.matcher(line);
        Matcher leads = BECAME_LEADER.matcher(line);
        Matcher added = REPLICA_ADDED.matcher(line);
        Matcher level = LEVEL.matcher(line);
        Matcher stale = REPLICA_STALE.matcher(line);
        if (started.find()) {
            space = started.group(1);
        } else if (leads.find()) {
            terms.put(leads.group(1), new Term(host, System.nanoTime()));
        } else if (level.find()) {
            levels.put(level.group(1), Integer.parseInt(level.group(2)));
        } else if (stale.find()) {
            staleReplicaReports += stale.group(1).equals(space) ? 1 : 0;
        } else if (added.find()) {
            members.computeIfAbsent(added.group(1), any -> new HashSet<>()).add(added.group(2));
        }
    }

    /**
     * Returns the most recent term.
     *
     * @throws IllegalStateException if the space has not had a leader yet
     */
    synchronized Term term() {
        Term term = terms.get(space);
        if (term == null) {
            throw new IllegalStateException("the space has no leader yet");
        }
        return term;
    }

    /** Returns the space's feature level, which is 1 until a host logs another. */
    synchronized int level() {
        return levels.getOrDefault(space, 1);
    }

    /** Returns how many times a host has logged that its replica of the space is out of date. */
    synchronized int staleReplicaReports() {
        return staleReplicaReports;
    }

    /** Returns the number of hosts that replicate the space in addition to the host that created it. */
    synchronized int addedReplicas() {
        return members.getOrDefault(space, Set.of()).size();
    }
}
