package org.gridspace.grid;

import org.gridspace.travel.batch.PackedValues;

/**
 * A range of consecutive input elements of a {@code map} call that have no result yet. Immutable.
 *
 * @param index the position of the first element in the source
 * @param all the values, of which the slice covers {@code count}, starting at {@code offset}
 * @param bytesEach the estimated serialized size of one element
 * @param maxBatch the most elements that one batch may take from this slice
 * @param isRetry whether the slice is one element that has thrown an exception in a larger batch
 */
record ElementSlice(
        long index, PackedValues all, int offset, int count, long bytesEach, int maxBatch, boolean isRetry) {
    PackedValues values() {
        return all.slice(offset, offset + count);
    }

    /** Returns the elements from {@code from}, inclusive, to {@code to}, exclusive, counted within this slice. */
    ElementSlice part(int from, int to) {
        return new ElementSlice(index + from, all, offset + from, to - from, bytesEach, maxBatch, isRetry);
    }

    ElementSlice inBatchesOf(int most) {
        return new ElementSlice(index, all, offset, count, bytesEach, most, isRetry);
    }

    /** Returns the retry of the element at the given position in the source. */
    ElementSlice retryOf(long element) {
        return new ElementSlice(element, all, offset + (int) (element - index), 1, bytesEach, 1, true);
    }
}
