package org.gridspace.benchmarks.report;

import org.gridspace.benchmarks.order.MeasuredQuantity;

/**
 * Identifies one line of the benchmark report by its benchmark case and the measured quantity.
 *
 * @param work the name of the benchmark case
 * @param figure the quantity that was measured
 */
public record Metric(String work, MeasuredQuantity figure) {
    /** Returns the label of the line: the case name followed by the quantity. */
    public String text() {
        return work + ", " + figure.text();
    }
}
