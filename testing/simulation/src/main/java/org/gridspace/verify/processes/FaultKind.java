package org.gridspace.verify.processes;

import java.util.Random;

/** What can happen in a round. */
public enum FaultKind {
    /** The leader is killed, and started again. */
    KILL,
    /** All hosts are killed, and started again at once. */
    KILL_ALL,
    /** The leader is stopped for ten seconds. */
    STOP,
    /** The leader is cut off: from everybody, or from the other hosts only. */
    CUT_LEADER,
    /** Another host is. */
    CUT_FOLLOWER,
    /** The leader can't write any more. */
    FULL_DISK,
    /** The leader can write 20 times a second. */
    SLOW_DISK,
    /** Another host gets an old copy of its directory back. */
    OLD_COPY,
    /** Two clients are lost, one with an entry that it doesn't know of, one with a lock. Takes a session's lease. */
    CLIENTS;

    /** Whether it takes hosts with a network of their own. */
    boolean needsNetwork() {
        return this == CUT_LEADER || this == CUT_FOLLOWER;
    }

    Story strikes(int round, Cluster cluster, Timeline timeline, Trial trial, Random random) {
        return this == CLIENTS
                ? new LostClients(round, cluster, timeline)
                : new Round(round, cluster, timeline, random, fault(cluster, timeline, trial, random));
    }

    private Fault fault(Cluster cluster, Timeline timeline, Trial trial, Random random) {
        int leader = cluster.leader();
        return switch (this) {
            case KILL -> new KilledLeader(cluster);
            case KILL_ALL -> new KilledHosts(cluster);
            case STOP -> new StoppedLeader(cluster);
            case CUT_LEADER -> new CutHost(trial.machines(), leader, true, random.nextBoolean());
            case CUT_FOLLOWER -> new CutHost(trial.machines(), 1 + leader % Cluster.HOSTS, false, random.nextBoolean());
            case FULL_DISK -> new FullDisk(cluster);
            case SLOW_DISK -> new SlowDisk(cluster, trial);
            case OLD_COPY -> new OldCopy(cluster, trial, timeline);
            case CLIENTS -> throw new IllegalStateException("nothing happens to a host");
        };
    }
}
