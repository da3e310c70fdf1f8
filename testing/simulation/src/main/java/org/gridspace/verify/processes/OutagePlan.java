package org.gridspace.verify.processes;

import java.nio.file.Path;

/**
 * Which outages are to be tried.
 *
 * @param seed chooses them; what comes of them also depends on the machine
 * @param variations how many spaces are to have one, 1 or more
 * @param leaseMillis the lease of clients' sessions, 1,000 or more
 * @param together at how many sites at a time, 1 to 64
 * @param release what is tried
 * @param folder where the logs go if something is wrong
 */
public record OutagePlan(long seed, int variations, long leaseMillis, int together, Release release, Path folder) {
    private static final int SHORTEST_LEASE_MILLIS = 1_000;
    private static final int MOST_TOGETHER = 64;

    /** Checks the bounds above. */
    public OutagePlan {
        if (variations < 1) {
            throw new IllegalArgumentException(variations + " variations: 1 or more");
        }
        if (leaseMillis < SHORTEST_LEASE_MILLIS) {
            throw new IllegalArgumentException(leaseMillis + " ms for a session's lease: a second or more");
        }
        if (together < 1 || together > MOST_TOGETHER) {
            throw new IllegalArgumentException(together + " sites at a time: 1 to " + MOST_TOGETHER);
        }
    }
}
