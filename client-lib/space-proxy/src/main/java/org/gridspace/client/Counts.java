package org.gridspace.client;

import org.gridspace.annotation.PublicApi;

/**
 * The numbers of the entries that match a query, at one moment. Uncommitted writes do not count.
 *
 * @param ready the entries that a read would find
 * @param held the entries that a claim or a transaction has taken
 * @param delayed the entries that were written with a delay, wait for a retry, or are postponed
 * @param dead the entries that have no attempt left
 */
@PublicApi
public record Counts(long ready, long held, long delayed, long dead) {
    /** Returns the sum of all four numbers. */
    public long total() {
        return ready + held + delayed + dead;
    }
}
