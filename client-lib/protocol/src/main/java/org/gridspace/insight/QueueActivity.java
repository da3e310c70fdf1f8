package org.gridspace.insight;

import java.util.List;

/**
 * Describes how entries enter and leave one class. Times are in milliseconds of the space's clock. Immutable.
 *
 * @param oldestEntry the ID of the oldest ready entry; 0 if there is none
 * @param readySinceMillis when that entry was written, or later if no entry of the class was ready then; 0 if unknown
 * @param returns the most times that one entry has come back
 * @param clients up to 64 clients that wait for such entries, have recently asked for one, or may be holding one
 * @param blockedGroups the groups in which entries wait behind a dead one; a lower bound unless the account is exact
 * @param failedMillis the time of the latest failed attempt, or 0
 * @param chart the number of ready entries in steps of about ten seconds, for up to five minutes, ending now
 */
public record QueueActivity(
        long oldestEntry,
        long readySinceMillis,
        int returns,
        List<Long> clients,
        int blockedGroups,
        long failedMillis,
        Totals totals,
        Recent recent,
        List<Long> chart) {
    /** Copies the lists. */
    public QueueActivity {
        clients = List.copyOf(clients);
        chart = List.copyOf(chart);
    }

    /**
     * The counts of the answering host. Only {@code written} and {@code taken} can be compared with those of another host.
     *
     * @param taken the takes and claims, including those whose entries have come back
     * @param finished the entries that were taken for good, or whose claim was committed
     * @param failed the failed attempts
     * @param died the entries that have become dead
     */
    public record Totals(long written, long taken, long finished, long failed, long died) {}

    /**
     * The counts of the last 10 to 20 seconds, or of the time since the host has started.
     *
     * @param millis the length of that period
     * @param gone the entries that have left the space
     * @param drained the amount by which the entries have become fewer, apart from deaths and removals of dead entries
     */
    public record Recent(long millis, long written, long gone, long failed, long drained, List<Inflow> inflows) {
        /** Copies the list. */
        public Recent {
            inflows = List.copyOf(inflows);
        }
    }

    /**
     * The number of entries that one source has written.
     *
     * @param className the class of the entries that the same commits have taken; empty for the other writes of a client
     * @param client that client, or {@link Story#TASK}; otherwise 0
     * @param name the name that the client has reported; may be empty
     */
    public record Inflow(String className, long client, String name, long count) {}
}
