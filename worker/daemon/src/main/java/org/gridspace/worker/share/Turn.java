package org.gridspace.worker.share;

import java.util.Comparator;

/**
 * How much of a claim a job has to the next free slot: the least comes first. Immutable.
 *
 * @param isOverdue whether its owner has just come, or has had nothing for long
 * @param isOwed whether its owner has given time that it hasn't got back
 * @param used what its owner has used of late, over its weight
 * @param owner keeps one owner's jobs together
 * @param usedByJob what the job itself has
 */
public record Turn(boolean isOverdue, boolean isOwed, double used, String owner, int priority, double usedByJob)
        implements Comparable<Turn> {
    private static final Comparator<Turn> ORDER = Comparator.comparing((Turn turn) -> !turn.isOverdue)
            .thenComparing(turn -> !turn.isOwed)
            .thenComparingDouble(Turn::used)
            .thenComparing(Turn::owner)
            .thenComparing(Turn::priority, Comparator.reverseOrder())
            .thenComparingDouble(Turn::usedByJob);

    @Override
    public int compareTo(Turn other) {
        return ORDER.compare(this, other);
    }
}
