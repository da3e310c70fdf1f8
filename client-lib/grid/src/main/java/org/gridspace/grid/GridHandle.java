package org.gridspace.grid;

import java.util.function.Consumer;
import java.util.function.Function;
import org.gridspace.annotation.PublicApi;
import org.jspecify.annotations.Nullable;

/**
 * Lets a program read and update an object that is shared between processes, without bytecode weaving (the rewriting of
 * the program's classes by Gridspace's Java agent or Maven plugin). Each call holds the object's monitor, sees all
 * earlier changes by other processes, and publishes its own changes atomically. The object must not be used outside the
 * functions passed to this handle. Thread-safe.
 *
 * @param <T> the class of the object: either a subclass of {@link org.gridspace.task.SharedObject}, which programs with
 *     weaving can also look up by the same name and use without a handle, or any class that can be serialized with a
 *     task
 */
@PublicApi
public interface GridHandle<T> {
    /**
     * Applies a function to the object and returns its result. The function must not modify the object; it is
     * unspecified when other processes would see such a change.
     *
     * @param <R> the result type
     * @param function reads the object; must not return the object itself
     * @return the result of the function
     * @throws org.gridspace.task.heap.HeapFailure if the space cannot be reached, or the monitor was lost
     */
    <R extends @Nullable Object> R read(Function<? super T, ? extends R> function);

    /**
     * Modifies the object. If the function throws an exception, the changes made up to that point are kept, as in a
     * {@code synchronized} block.
     *
     * @param function modifies the object
     * @throws org.gridspace.task.heap.HeapFailure under the same conditions as {@link #read}; the object is then
     *     unchanged, unless the exception reports that the outcome is unknown
     */
    void update(Consumer<? super T> function);
}
