package org.gridspace.grid;

import java.util.List;
import org.gridspace.task.GridFunction;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a program has chosen for a {@code map} call. Immutable.
 *
 * @param reducer combines results on the workers, see {@link org.gridspace.travel.batch.MapBatch}; null if the program
 *     reads all results
 * @param classes the classes of the functions, which determine how long an element takes
 * @param batchSize the number of elements per batch, or 0 to choose it automatically
 */
record MapPlan(
        GridFunction<?, ?> function,
        @Nullable Object reducer,
        List<Class<?>> classes,
        Delivery delivery,
        boolean isOrdered,
        int batchSize,
        ProgressOptions progress) {

    /** The ways in which a program receives the results. */
    enum Delivery {
        LIST,
        REDUCED,
        STREAM,
        OUTCOMES;

        /** Returns whether the program sees results one by one, and so can use those that precede a failure. */
        boolean isStream() {
            return this == STREAM || this == OUTCOMES;
        }
    }
}
