package org.gridspace.travel.batch;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import org.gridspace.graph.GraphSizeEstimator;
import org.jspecify.annotations.Nullable;

/**
 * Builds the result of a {@link MapBatch}. Confined to one thread.
 *
 * <p>The result is an {@code Object[]}, so that it needs no entry in the allow-list for untrusted workers. It starts
 * with the running time in nanoseconds. Pairs of an {@code Integer} and an object follow, in the order of the elements:
 *
 * <ul>
 *   <li>0 and the exception of one element, or
 *   <li>a number of successful elements, and either {@linkplain PackedValues#toArray an array} of their results or the
 *       value to which these were reduced.
 * </ul>
 */
final class BatchOutput {
    /** The assumed size of an exception with its stack trace. */
    private static final int FAILURE_BYTES = 512;

    private final @Nullable BinaryOperator<@Nullable Object> reducer;
    private final BatchHost host;
    private final List<@Nullable Object> parts = new ArrayList<>();
    private PackedValues.Builder values = new PackedValues.Builder();
    private @Nullable Object reduced;
    private @Nullable GraphSizeEstimator sizes;
    private @Nullable Object unmeasured;
    private int count;
    private long bytes;

    BatchOutput(@Nullable BinaryOperator<@Nullable Object> reducer, BatchHost host) {
        this.host = host;
        this.reducer = reducer;
        parts.add(null); // the place of the running time
    }

    void add(@Nullable Object value) {
        if (reducer == null) {
            values.add(value);
            long known = GraphSizeEstimator.knownBytes(value);
            bytes += Math.max(Long.BYTES, known);
            unmeasured = known < 0 ? value : null;
        } else {
            reduced = count == 0 ? value : reducer.apply(reduced, value);
        }
        count++;
    }

    void addFailure(Throwable failure) {
        endValues();
        parts.add(0);
        parts.add(failure);
        bytes += FAILURE_BYTES;
    }

    /**
     * Returns the rough size of the result, if it is called after each element. The first object does not count, because
     * it may refer to a large graph that all results share.
     */
    long bytes() {
        if (unmeasured != null) {
            boolean isFirst = sizes == null;
            sizes = sizes == null ? new GraphSizeEstimator() : sizes;
            long more = host.measure(unmeasured, sizes);
            bytes += isFirst ? 0 : more;
            unmeasured = null;
        }
        return bytes;
    }

    @Nullable
    Object[] finish(long ranNanos) {
        endValues();
        parts.set(0, ranNanos);
        return parts.toArray();
    }

    private void endValues() {
        if (count > 0) {
            parts.add(count);
            parts.add(reducer == null ? values.build().toArray() : reduced);
            values = new PackedValues.Builder();
            count = 0;
        }
    }
}
