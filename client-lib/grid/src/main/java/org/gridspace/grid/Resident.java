package org.gridspace.grid;

import java.util.concurrent.RejectedExecutionException;
import org.gridspace.annotation.PublicApi;
import org.gridspace.failure.ResidentLost;
import org.gridspace.task.GridFunction;
import org.jspecify.annotations.Nullable;

/**
 * A value that is created on a worker and stays there, so that calls travel to the value. Thread-safe.
 *
 * <pre>{@code
 * Resident<double[][]> part = pool.resident(() -> load(7));
 * GridFuture<double[]> sums = part.read(points -> assign(points, centers));
 * }</pre>
 *
 * <p>The calls run one at a time, in the order of their submission. Each is a task, and its function is serialized when
 * it is submitted. If the value's process is lost, the value is rebuilt on another worker, and the calls that had
 * finished are repeated and checked. If that is impossible, all further calls fail with {@link ResidentLost}. Only the
 * program can call a resident; a task that captures one is rejected.
 *
 * <p>Cancelling a call that has started does not stop it.
 *
 * @param <T> the type of the value
 * @see GridExecutor#resident
 */
@PublicApi
public interface Resident<T extends @Nullable Object> extends AutoCloseable {
    /**
     * Applies a function that does not change the value.
     *
     * @param <R> the type of the result
     * @param function gets the value itself; a copy of its result is returned
     * @return the future of the result
     * @throws IllegalArgumentException if the function cannot be serialized, or uses shared objects
     * @throws RejectedExecutionException if this resident has been closed, or its executor has been shut down
     */
    <R extends @Nullable Object> GridFuture<R> read(GridFunction<T, R> function);

    /**
     * Applies a function that may change the value. If the function throws, the value stays as the function has left it.
     *
     * @param <R> the type of the result
     * @param function gets the value itself, and may keep and change its copies of the values that it has captured
     * @return the future of the result
     * @throws IllegalArgumentException if the function cannot be serialized, or uses shared objects
     * @throws RejectedExecutionException if this resident has been closed, or its executor has been shut down
     */
    <R extends @Nullable Object> GridFuture<R> update(GridFunction<T, R> function);

    /** Frees the value after the calls that have been submitted, without waiting for them. Idempotent. */
    @Override
    void close();
}
