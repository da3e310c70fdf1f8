package org.gridspace.grid.map;

import org.gridspace.travel.batch.PackedValues;

/**
 * A range of consecutive input elements of a {@code map} call that have no result yet. Immutable.
 *
 * @param index the position of the first element in the source
 * @param all the values, of which the slice covers {@code count}, starting at {@code offset}
 * @param bytesEach the estimated serialized size of one element
 * @param maxBatch the most elements that one batch may take from this slice
 * @param failures the number of failed attempts with these elements
 * @param failedAt the ID of the worker on which the last of these attempts has failed, or empty
 * @param origin the number of the slice of the source that had all the values, counted from 0
 */
public record ElementSlice(
        long index,
        PackedValues all,
        int offset,
        int count,
        long bytesEach,
        int maxBatch,
        int failures,
        String failedAt,
        long origin) {
    /** Identifies the slice among those whose results count. The parts of the source's slices have negative numbers. */
    public long number() {
        return count == all.size() ? origin : ~index;
    }

    public PackedValues values() {
        return all.slice(offset, offset + count);
    }

    /** Returns the position after the last element. */
    public long end() {
        return index + count;
    }

    /** Returns the elements from {@code from}, inclusive, to {@code to}, exclusive, counted within this slice. */
    public ElementSlice part(int from, int to) {
        return to - from == count
                ? this
                : new ElementSlice(index + from, all, offset + from, to - from, bytesEach, maxBatch, 0, "", origin);
    }

    public ElementSlice inBatchesOf(int most) {
        return new ElementSlice(index, all, offset, count, bytesEach, most, failures, failedAt, origin);
    }

    public ElementSlice afterFailures(int attempts, String worker) {
        return new ElementSlice(index, all, offset, count, bytesEach, maxBatch, attempts, worker, origin);
    }

    /** Returns the element at the given position in the source. */
    public ElementSlice element(long position) {
        int from = (int) (position - index);
        return part(from, from + 1);
    }
}
