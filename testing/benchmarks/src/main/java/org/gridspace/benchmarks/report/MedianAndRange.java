package org.gridspace.benchmarks.report;

import java.util.List;

/**
 * The median and range of the values of several rounds.
 *
 * @param low the minimum
 * @param median the middle value, or the mean of the two middle values
 * @param high the maximum
 */
public record MedianAndRange(double low, double median, double high) {
    /** Computes the median and range of a non-empty list. */
    public static MedianAndRange of(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        int size = sorted.size();
        if (size == 0) {
            throw new IllegalArgumentException("cannot compute a median: the list of values is empty");
        }
        double median = size % 2 == 1 ? sorted.get(size / 2) : (sorted.get(size / 2 - 1) + sorted.get(size / 2)) / 2;
        return new MedianAndRange(sorted.get(0), median, sorted.get(size - 1));
    }

    /** Formats the median and range, or only the median if all values are equal. */
    public String text() {
        return low == high
                ? NumberFormatter.text(median)
                : NumberFormatter.text(median) + " (" + NumberFormatter.text(low) + "–" + NumberFormatter.text(high)
                        + ")";
    }
}
