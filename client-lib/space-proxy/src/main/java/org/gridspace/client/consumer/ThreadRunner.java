package org.gridspace.client.consumer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Collection;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.gridspace.failure.GridException;
import org.gridspace.task.heap.MemoryOrder;
import org.jspecify.annotations.Nullable;

/** Runs a handler on the thread that starts it. Thread-safe. */
public final class ThreadRunner<T> implements HandlerRunner<T> {
    private final Handler<T> handler;
    private final int threads;
    private final Queue<Slot> slots = new ConcurrentLinkedQueue<>();

    @SuppressWarnings("ThreadLocalUsage") // only the consumer's own threads have a value, and they end with it
    private final ThreadLocal<Slot> ownSlot = ThreadLocal.withInitial(() -> {
        var slot = new Slot();
        slots.add(slot);
        return slot;
    });

    /** The program's handler. */
    @FunctionalInterface
    public interface Handler<T> {
        @Nullable
        Collection<?> handle(T entry) throws Exception;
    }

    public ThreadRunner(Handler<T> handler, int threads) {
        this.handler = handler;
        this.threads = threads;
    }

    @Override
    public void start(T entry, RunningAttempt attempt, boolean mayBatch, Receiver receiver) {
        receiver.accept(handle(ownSlot.get(), entry, attempt, receiver));
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // whatever a handler throws is a verdict
    private Verdict handle(Slot slot, T entry, RunningAttempt attempt, Receiver receiver) {
        try {
            slot.set(receiver);
            return receiver.isLost()
                    ? ClaimAdmission.RETURNED
                    : Verdict.ofReturned(attempt.call(() -> handleInOrder(entry)));
        } catch (Throwable thrown) {
            return Verdict.ofThrown(thrown, ThreadRunner.class);
        } finally {
            slot.set(null);
            Thread.interrupted(); // an interrupt concerns only the attempt
        }
    }

    /** A handler sees the shared objects as the entry's writer left them, and passes its own changes on. */
    private @Nullable Collection<?> handleInOrder(T entry) throws Exception {
        MemoryOrder.acquire();
        Collection<?> results = handler.handle(entry);
        MemoryOrder.release();
        return results;
    }

    @Override
    public void tick() {
        slots.removeIf(slot -> !slot.thread.isAlive());
        slots.forEach(Slot::interruptIfLost);
    }

    @Override
    public int slots() {
        return threads;
    }

    @Override
    public boolean hasWorker() {
        return true;
    }

    @Override
    public void outlastOutages() {}

    @Override
    public void flush() {}

    @Override
    public CompletableFuture<Optional<GridException>> closed() {
        return new CompletableFuture<>();
    }

    /** The attempt that one thread is running. */
    private static final class Slot {
        private final Thread thread = Thread.currentThread();

        @GuardedBy("this")
        private @Nullable Receiver attempt;

        synchronized void set(@Nullable Receiver receiver) {
            attempt = receiver;
        }

        synchronized void interruptIfLost() {
            if (attempt != null && attempt.isLost()) {
                attempt = null;
                thread.interrupt();
            }
        }
    }
}
