package org.gridspace.grid.result;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.failure.TaskFailed;
import org.gridspace.travel.batch.PackedValues;
import org.jspecify.annotations.Nullable;

/**
 * The validated result of a {@link org.gridspace.travel.batch.MapBatch}, which is one batch of a {@code map} call.
 * Immutable.
 *
 * @param ranNanos the running time that the worker reports, or 0 if there is none
 * @param count the number of finished elements, at least 1
 * @param parts the outcomes of these elements, in order
 */
public record MapBatchResult(long ranNanos, int count, List<Part> parts) {
    /**
     * The results of consecutive elements, or the failure of one element.
     *
     * @param index the position of the first element in the source
     * @param values one value for each element, or a single one if they were reduced; empty for a failure
     * @param isCombined whether the worker has reduced or collected the values
     */
    public record Part(
            long index,
            int count,
            PackedValues values,
            boolean isCombined,
            @Nullable Throwable failure) {
        static Part ofValue(long index, int count, @Nullable Object value, boolean isCombined) {
            var values = new PackedValues.Builder();
            values.add(value);
            return new Part(index, count, values.build(), isCombined, null);
        }

        public static Part ofFailure(long index, Throwable failure) {
            return new Part(index, 1, new PackedValues.Builder().build(), false, failure);
        }
    }

    /**
     * Reads what a worker, which may be untrusted, has returned for a batch. Returns null if it is malformed.
     *
     * @param index the position of the first element in the source
     * @param most the number of elements in the batch
     * @param isBare see {@link org.gridspace.travel.batch.MapBatch#BARE}
     */
    public static @Nullable MapBatchResult parse(
            @Nullable Object result, long index, int most, boolean isReduced, boolean isBare) {
        if (isBare) {
            return new MapBatchResult(0, 1, List.of(Part.ofValue(index, 1, result, false)));
        }
        if (!(result instanceof Object[] items)
                || items.getClass() != Object[].class
                || items.length % 2 == 0
                || !(items[0] instanceof Long ranNanos)) {
            return null;
        }
        List<Part> parts = new ArrayList<>();
        int done = 0;
        for (int i = 1; i < items.length; i += 2) {
            Part part = items[i] instanceof Integer count ? part(index + done, count, items[i + 1], isReduced) : null;
            if (part == null || part.count() > most - done) {
                return null;
            }
            parts.add(part);
            done += part.count();
        }
        return done == 0 ? null : new MapBatchResult(Math.max(0, ranNanos), done, parts);
    }

    /** Replaces the failures of elements that are not safe to print in what an untrusted worker has returned. */
    public static void cleanFailuresIn(@Nullable Object[] items) {
        for (int i = 2; i < items.length && items.getClass() == Object[].class; i += 2) {
            if (items[i] instanceof Throwable failure
                    && items[i - 1] instanceof Integer count
                    && count == 0
                    && RemoteTrace.unlessHarmless(failure) instanceof RemoteTrace trace) {
                items[i] = new TaskFailed(
                        "the element threw " + failure.getClass().getName() + ResultReader.UNSAFE_EXCEPTION, trace);
            }
        }
    }

    private static @Nullable Part part(long index, int count, @Nullable Object content, boolean isReduced) {
        if (count <= 0) {
            return count == 0 && content instanceof Throwable failure ? Part.ofFailure(index, failure) : null;
        } else if (isReduced) {
            return Part.ofValue(index, count, content, true);
        }
        PackedValues values = PackedValues.ofArray(content);
        return values == null || values.size() != count ? null : new Part(index, count, values, false, null);
    }
}
