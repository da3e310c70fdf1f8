package org.gridspace.tracker;

import org.gridspace.discovery.LenderRules;

/**
 * The limits of a tracker's port. Immutable.
 *
 * @param connections the number of standing connections in all, of which lenders cannot take the last fifth
 * @param perMember the number of standing connections of one member, which may be a fleet of containers
 * @param perLender the same for a lender
 * @param idleMillis the time after which a connection is closed if its member sends nothing, or does not read
 * @param unsentBytes the size of all unsent frames above which the connection with the most is closed
 */
record TrackerPortLimits(int connections, int perMember, int perLender, long idleMillis, long unsentBytes) {
    static final TrackerPortLimits DEFAULT = new TrackerPortLimits(
            10_000,
            5_000,
            2 * LenderRules.MAX_WORKERS,
            60_000,
            Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 4));
}
