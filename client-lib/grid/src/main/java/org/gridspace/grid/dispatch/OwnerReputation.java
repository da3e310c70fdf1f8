package org.gridspace.grid.dispatch;

import java.util.function.Function;
import org.gridspace.job.Owner;
import org.gridspace.job.OwnerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how often the results of one owner's workers agreed with those of other owners in a job. The owner's lasting record
 * can only make the job more careful.
 */
final class OwnerReputation {
    /**
     * Number of consecutive agreements after which fewer results are checked. An owner that falsifies one result in
     * five reaches it once in five billion tries.
     */
    private static final int GOOD_STREAK = 100;

    private static final double MIN_CHECK_RATE = 0.2;

    private final Owner owner;
    private final Function<Owner, @Nullable OwnerRecord> records;
    private final boolean wasSuspectAtStart;
    private int agreed;
    private int streak;
    private int outvoted;
    private int unchecked;

    OwnerReputation(Owner owner, Function<Owner, @Nullable OwnerRecord> records) {
        this.records = records;
        this.owner = owner;
        this.wasSuspectAtStart = isSuspect();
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

    void recordUnchecked() {
        unchecked++;
    }

    /** Returns the fraction of the owner's results that should be checked, from 0 to 1. */
    double checkRate() {
        return wasOutvoted() || streak < GOOD_STREAK ? 1 : Math.max(MIN_CHECK_RATE, (double) GOOD_STREAK / streak);
    }

    /** Returns whether the owner's workers get only one task at a time and are ranked last. */
    boolean isSuspect() {
        return wasOutvoted() && streak < GOOD_STREAK;
    }

    private boolean wasOutvoted() {
        OwnerRecord lasting = records.apply(owner);
        return outvoted > 0 || lasting != null && lasting.outvoted() > 0;
    }

    /** Returns whether the owner's workers get no more tasks. */
    boolean isExcluded() {
        OwnerRecord lasting = records.apply(owner);
        return OwnerRecord.areTooMany(outvoted, agreed) || lasting != null && lasting.excluded();
    }

    /** Returns a human-readable summary line. */
    @Override
    public String toString() {
        String line =
                owner + ": matching results: " + agreed + (outvoted == 0 ? "" : ", outvoted results: " + outvoted);
        line += wasSuspectAtStart ? ", treated as outvoted from the start because of its record" : "";
        line += isExcluded() ? ", excluded from further tasks" : "";
        return line + (unchecked == 0 ? "" : ", results accepted without a check: " + unchecked);
    }
}
