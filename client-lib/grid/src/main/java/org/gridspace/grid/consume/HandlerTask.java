package org.gridspace.grid.consume;

import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.gridspace.client.EntryHandler;
import org.jspecify.annotations.Nullable;

/**
 * The task that passes one entry to a consumer's handler. Sandboxes load it from the program's class path.
 *
 * @param entry null only in the task that announces a job, which never runs
 */
public record HandlerTask<T>(
        EntryHandler<? super T> handler, @Nullable T entry) implements Callable<@Nullable Object> {

    /** Returns the results as an array, so that the program runs no code of a collection that a worker has chosen. */
    @Override
    public @Nullable Object call() throws Exception {
        Collection<?> results = handler.handle(Objects.requireNonNull(entry));
        return results == null ? null : results.toArray();
    }
}
