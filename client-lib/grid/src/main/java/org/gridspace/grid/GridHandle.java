package org.gridspace.grid;

import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A shared object for programs that aren't woven: each use has its monitor, sees what all others have done before, and keeps what it changes in one step. The object isn't to be used
 * outside of the functions. Thread-safe.
 *
 * @param <T> the object's class: one that extends {@link org.gridspace.task.SharedObject}, which woven programs use under the same name directly, or any that could travel with a task
 */
public interface GridHandle<T> {
    /**
     * Looks at the object. The function isn't to change it: nobody would say when others see that.
     *
     * @return what the function returns; it isn't to be the object
     * @throws org.gridspace.task.heap.HeapFailure if the space can't be reached, or the monitor was lost
     */
    <R extends @Nullable Object> R read(Function<? super T, ? extends R> function);

    /**
     * Changes the object. If the function throws, what it has changed until then stays, as in a {@code synchronized} block.
     *
     * @throws org.gridspace.task.heap.HeapFailure as {@link #read}; nothing is changed then, unless it says that nobody knows
     */
    void update(Consumer<? super T> function);
}
