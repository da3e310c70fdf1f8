package org.gridspace.grid.dispatch;

import org.gridspace.job.Owner;

/** How the results of one owner's workers have compared with others' in a job. */
final class Reputation {
    /** After so many agreements in a row checks become fewer. Who lies on one task of five gets there once in five thousand million tries. */
    private static final int GOOD_STREAK = 100;

    private static final double LEAST_CHECKED = 0.2;
    private static final int MOST_OUTVOTED = 3;

    /** Hardware errs, too: who is wrong less often than once in so many isn't shut out. */
    private static final int AGREEMENTS_FOR_ONE = 1_000;

    private final Owner owner;
    private int agreed;
    private int streak;
    private int outvoted;
    private int unchecked;

    Reputation(Owner owner) {
        this.owner = owner;
    }

    Owner owner() {
        return owner;
    }

    void agreed() {
        agreed++;
        streak++;
    }

    void outvoted() {
        outvoted++;
        streak = 0;
    }

    void believed() {
        unchecked++;
    }

    /** How many of its results are to be checked, from 0 to 1. */
    double checkedPart() {
        return outvoted > 0 || streak < GOOD_STREAK ? 1 : Math.max(LEAST_CHECKED, (double) GOOD_STREAK / streak);
    }

    /** Whether it gets one task at a time, and that last. */
    boolean isSuspect() {
        return outvoted > 0 && streak < GOOD_STREAK;
    }

    /** Whether it gets none. */
    boolean isShutOut() {
        return outvoted >= MOST_OUTVOTED + agreed / AGREEMENTS_FOR_ONE;
    }

    /** One line for people. */
    @Override
    public String toString() {
        String line = owner + ": agreed " + agreed + (outvoted == 0 ? "" : ", outvoted " + outvoted);
        line += isShutOut() ? ", and got no more work" : "";
        return line + (unchecked == 0 ? "" : ", believed unchecked " + unchecked);
    }
}
