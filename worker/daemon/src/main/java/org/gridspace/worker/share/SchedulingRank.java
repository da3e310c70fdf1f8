package org.gridspace.worker.share;

import java.util.Comparator;

/**
 * The rank of a job among the jobs that compete for a worker's next free slot. The lowest rank is served first.
 * Immutable.
 *
 * @param isOverdue whether the job's owner is new or has had no slot for a long time
 * @param ownerHasTurn whether the owner {@linkplain UsageLedger#beginTurn has a turn}
 * @param isOwed whether the owner has contributed time that has not been repaid
 * @param used the owner's recent usage divided by the owner's weight
 * @param owner the owner's key, which keeps the jobs of one owner together
 * @param jobHasTurn whether the job has a turn among its owner's jobs
 * @param usedByJob the job's own recent usage
 */
public record SchedulingRank(
        boolean isOverdue,
        boolean ownerHasTurn,
        boolean isOwed,
        double used,
        String owner,
        int priority,
        boolean jobHasTurn,
        double usedByJob)
        implements Comparable<SchedulingRank> {
    private static final Comparator<SchedulingRank> ORDER = Comparator.comparing(
                    (SchedulingRank rank) -> !rank.isOverdue)
            .thenComparing(rank -> !rank.ownerHasTurn)
            .thenComparing(rank -> !rank.isOwed)
            .thenComparingDouble(SchedulingRank::used)
            .thenComparing(SchedulingRank::owner)
            .thenComparing(SchedulingRank::priority, Comparator.reverseOrder())
            .thenComparing(rank -> !rank.jobHasTurn)
            .thenComparingDouble(SchedulingRank::usedByJob);

    @Override
    public int compareTo(SchedulingRank other) {
        return ORDER.compare(this, other);
    }
}
