package org.gridspace.benchmarks.client;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a fixed number of takes in flight. When a take completes, the connection's reader thread passes the entry to a
 * receiver. A new take then starts unless the receiver returns false. Thread-safe.
 *
 * @param <T> the entry type
 */
final class ConcurrentTakes<T> {
    /** Receives the entries that are taken. Called on threads that must not block. */
    @FunctionalInterface
    interface Receiver<T> {
        /** Handles an entry, and returns whether its slot should take another one. */
        boolean accept(T taken);
    }

    private final Supplier<CompletableFuture<Optional<T>>> take;
    private final Receiver<T> receiver;
    private final CountDownLatch open;
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    private ConcurrentTakes(int size, Supplier<CompletableFuture<Optional<T>>> take, Receiver<T> receiver) {
        this.take = take;
        this.receiver = receiver;
        this.open = new CountDownLatch(size);
    }

    /** Opens {@code size} slots. */
    static <T> ConcurrentTakes<T> open(int size, Supplier<CompletableFuture<Optional<T>>> take, Receiver<T> receiver) {
        var slots = new ConcurrentTakes<>(size, take, receiver);
        for (int i = 0; i < size; i++) {
            slots.next();
        }
        return slots;
    }

    /** Waits until all slots have finished, and throws an exception if one of them failed. */
    void await() throws InterruptedException {
        open.await();
        Throwable problem = failure.get();
        if (problem != null) {
            throw new IllegalStateException(problem);
        }
    }

    private void next() {
        take.get().thenApply(this::received).whenComplete((more, problem) -> {
            if (problem != null) {
                failed(problem);
            } else if (more) {
                next();
            } else {
                open.countDown();
            }
        });
    }

    private boolean received(Optional<T> taken) {
        return receiver.accept(taken.orElseThrow(() -> new IllegalStateException("timed out waiting for an entry")));
    }

    /** Records the first failure and releases {@link #await} without waiting for the other slots. */
    private void failed(Throwable problem) {
        failure.compareAndSet(null, problem);
        while (open.getCount() > 0) {
            open.countDown();
        }
    }
}
