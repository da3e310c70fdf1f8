package org.gridspace.admin.timeline;

import org.gridspace.common.QuantityFormat;

/**
 * The progress of a job, in the unit in which its program thinks. Immutable.
 *
 * @param unit what is counted, in the plural: {@link #TASKS}, {@link #ELEMENTS} or {@link #BOTH}
 * @param total the number of all items, or a lower bound unless {@code totalKnown}
 * @param unsentBatches an estimate of the batches that the job's mappings have yet to submit
 */
public record WorkCounts(
        String unit, long total, boolean totalKnown, long returned, long failed, long cancelled, long unsentBatches) {
    /** The unit of a job without mappings. */
    public static final String TASKS = "tasks";

    /** The unit of a job that has only mappings. */
    public static final String ELEMENTS = "elements";

    /** The unit of a job with mappings and other tasks. */
    public static final String BOTH = "elements and tasks";

    /** Returns the number of items that have ended in any way. */
    public long ended() {
        return Math.min(total, returned + failed + cancelled);
    }

    /** Returns the number of known items that have not ended. */
    public long unfinished() {
        return total - ended();
    }

    /** Returns a number with the unit, as in "3 elements". */
    public String counted(long number) {
        return QuantityFormat.count(
                number, unit.equals(BOTH) ? "element or task" : unit.substring(0, unit.length() - 1), unit);
    }

    /** Returns a number as a part of the total, as in "3 of at least 10 elements". */
    public String ofAll(long some) {
        return QuantityFormat.count(some) + (totalKnown ? " of " : " of at least ") + counted(total);
    }
}
