package org.gridspace.travel.batch;

import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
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
 *       value or container into which these were combined.
 * </ul>
 */
final class BatchOutput {
    /** The assumed size of an exception with its stack trace. */
    private static final int FAILURE_BYTES = 512;

    private final @Nullable Object reducer;
    private final BatchHost host;
    private final List<@Nullable Object> parts = new ArrayList<>();
    private final Map<Object, Boolean> constants = new IdentityHashMap<>(2);
    private PackedValues.Builder values = new PackedValues.Builder();
    private @Nullable Object reduced;
    private @Nullable GraphSizeEstimator sizes;
    private @Nullable Object unmeasured;
    private int count;
    private long bytes;

    BatchOutput(@Nullable Object reducer, BatchHost host) {
        this.host = host;
        this.reducer = reducer;
        parts.add(null); // the place of the running time
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // the reducer may take null
    void add(@Nullable Object value, boolean isLast) {
        if (reducer == null) {
            values.add(value);
            addSizeOf(value);
        } else if (reducer instanceof BatchCollector collector) {
            reduced = count == 0 ? collector.get() : reduced;
            collector.accumulate(reduced, value);
        } else if (count > 0) {
            reduced = ((BinaryOperator<Object>) reducer).apply(reduced, value);
        } else if (isLast || value == null || isImmutable(value)) {
            reduced = value;
        } else if (!startFromCopyOf(value)) {
            parts.add(1); // the program combines this value
            parts.add(value);
            addSizeOf(value);
            return;
        }
        count++;
    }

    private static boolean isImmutable(Object value) {
        Class<?> type = value.getClass();
        return value instanceof Enum
                || value instanceof String
                || value instanceof Boolean
                || value instanceof Number
                        && (type.getPackageName().equals("java.lang")
                                || type.getPackageName().equals("java.math"));
    }

    /**
     * Starts a reduction, unless the value is a constant. The reducer may change its first argument, and the function may
     * have returned an object that it uses again. The identity is no substitute, because it need not be neutral.
     */
    @SuppressWarnings("ReferenceEquality")
    private boolean startFromCopyOf(Object value) {
        try {
            reduced = constants.containsKey(value) ? value : host.copy(value);
        } catch (IOException e) {
            reduced = value; // only the combined value has to be sent
            return true;
        }
        if (reduced == value) {
            constants.put(value, true);
        }
        return reduced != value;
    }

    private void addSizeOf(@Nullable Object value) {
        long known = GraphSizeEstimator.knownBytes(value);
        bytes += Math.max(Long.BYTES, known);
        unmeasured = known < 0 ? value : null;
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
