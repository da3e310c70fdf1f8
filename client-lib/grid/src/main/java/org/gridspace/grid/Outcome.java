package org.gridspace.grid;

import org.gridspace.annotation.PublicApi;
import org.jspecify.annotations.Nullable;

/**
 * The value or the failure of one element of a {@link Mapping}. Immutable.
 *
 * @param <R> the type of the value
 * @param index the position of the element in the source, starting at 0
 * @param value the function's result, or null if the element has failed
 * @param failure the function's exception or a {@link org.gridspace.failure.TaskFailed}; null if there is none
 */
@PublicApi
public record Outcome<R extends @Nullable Object>(
        long index, @Nullable R value, @Nullable Throwable failure) {
    /** Returns whether the function returned a value for the element. */
    public boolean isSuccess() {
        return failure == null;
    }
}
