package org.gridspace.grid;

import java.util.List;
import java.util.function.BinaryOperator;
import org.gridspace.task.GridFunction;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a program has chosen for a {@code map} call. Immutable.
 *
 * @param reducer combines results on the workers; null if the program reads all results
 * @param batchSize the number of elements per batch, or 0 to choose it automatically
 */
record MapPlan(
        GridFunction<?, ?> function,
        @Nullable BinaryOperator<?> reducer,
        Delivery delivery,
        boolean isOrdered,
        int batchSize,
        ProgressOptions progress) {
    /** Returns the classes that determine how long an element takes and how large a batch's result is. */
    List<Class<?>> classes() {
        return reducer == null ? List.of(function.getClass()) : List.of(function.getClass(), reducer.getClass());
    }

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
