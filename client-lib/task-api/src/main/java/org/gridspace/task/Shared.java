package org.gridspace.task;

import java.util.function.UnaryOperator;
import org.gridspace.annotation.PublicApi;

/**
 * A named value shared by all tasks of one job. Updates are atomic and are applied one at a time. No task sees a
 * partial update, and a task that dies during an update leaves the value unchanged. Thread-safe.
 *
 * <p>Each task gets a copy of the value, so modifying the object returned by {@link #get} does not affect other tasks.
 * All methods throw {@link JobSpaceException} under the same conditions as the methods of {@link JobOperations}.
 *
 * @param <T> the type of the value, which must be valid as the type of an entry field
 */
@PublicApi
public interface Shared<T> {
    /** Returns the current value. Another task may have changed it by the time this method returns. */
    T get();

    /** Replaces the value. To compute the new value from the current one, use {@link #update}. */
    void set(T value);

    /**
     * Updates the value atomically. No other task can change the value in the meantime.
     *
     * @param change a function that computes the new value from the current one. It is called once and must not access
     *     this shared value. If it throws an exception, the value stays unchanged
     * @return the new value
     */
    T update(UnaryOperator<T> change);
}
