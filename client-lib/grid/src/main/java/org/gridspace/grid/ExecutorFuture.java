package org.gridspace.grid;

import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import org.gridspace.grid.state.TaskFuture;
import org.jspecify.annotations.Nullable;

/** The future that an executor returns to the program. Thread-safe. */
final class ExecutorFuture<V extends @Nullable Object> extends TaskFuture<V> implements GridFuture<V> {
    ExecutorFuture(Callable<V> task, Class<?> program, Executor callbacks) {
        super(task, program, callbacks);
    }

    ExecutorFuture(Runnable task, V value, Class<?> program, Executor callbacks) {
        super(task, value, program, callbacks);
    }
}
