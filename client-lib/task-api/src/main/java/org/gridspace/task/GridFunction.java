package org.gridspace.task;

import java.io.Serializable;
import org.gridspace.annotation.PublicApi;
import org.jspecify.annotations.Nullable;

/**
 * A serializable function that {@code GridExecutor.map} applies to elements on a grid. It is sent to workers like a
 * {@link GridCallable}. To use an existing {@code java.util.function.Function}, pass {@code function::apply}.
 *
 * @param <T> the type of the elements
 * @param <R> the type of the results
 */
@PublicApi
@FunctionalInterface
public interface GridFunction<T extends @Nullable Object, R extends @Nullable Object> extends Serializable {
    /**
     * Computes the result for one element.
     *
     * @param element a copy of the element
     * @return the result, which may be null
     * @throws Exception if the element fails
     */
    R apply(T element) throws Exception;
}
