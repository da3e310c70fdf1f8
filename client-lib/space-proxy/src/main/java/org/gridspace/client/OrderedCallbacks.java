package org.gridspace.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.gridspace.common.DaemonThreads;
import org.gridspace.task.heap.MemoryOrder;
import org.jspecify.annotations.Nullable;

/**
 * Runs the callbacks of asynchronous operations on a thread that may wait for the space. A process with shared objects
 * needs that, because finding or writing an entry {@linkplain MemoryOrder orders} them. Thread-safe.
 */
final class OrderedCallbacks {
    private OrderedCallbacks() {}

    /** Holds the thread, which only a process with shared objects needs. */
    private static final class Holder {
        static final Executor THREAD = new ThreadPoolExecutor(
                0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), DaemonThreads.named("gridspace-callbacks"));
    }

    static <T> void whenComplete(CompletableFuture<T> reply, BiConsumer<T, @Nullable Throwable> callback) {
        reply.whenComplete((value, problem) -> {
            if (MemoryOrder.isNeeded()) {
                Holder.THREAD.execute(() -> callback.accept(value, problem));
            } else {
                callback.accept(value, problem);
            }
        });
    }
}
