package org.gridspace.task.heap;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/**
 * A heap that this process uses, for those who start tasks, run them, or share objects by name. Java's serialization finds it by its number, so there's one table of them for a
 * process. Thread-safe.
 */
public final class SharedHeap implements AutoCloseable {
    private static final Map<HeapId, Heap> HEAPS = new ConcurrentHashMap<>();

    private static final ThreadLocal<@Nullable Heap> READING = new ThreadLocal<>();

    private final Heap heap;

    /** Makes bytes of something. */
    @FunctionalInterface
    public interface Serialization<T extends @Nullable Object, E extends Exception> {
        T run() throws E;
    }

    private SharedHeap(Heap heap) {
        this.heap = heap;
    }

    /**
     * The heap of this number, for as long as it isn't closed.
     *
     * @param port the way to the space that keeps it
     * @param leaseMillis how long the space keeps it after this process was last heard of; 0 if others see to that
     */
    public static SharedHeap open(HeapId id, HeapPort port, long leaseMillis) {
        return new SharedHeap(HEAPS.computeIfAbsent(id, its -> new Heap(its, port, leaseMillis)));
    }

    /** The heap whose value the thread reads from now on; answers which it was before. */
    static @Nullable Heap reading(@Nullable Heap heap) {
        Heap before = READING.get();
        if (heap == null) {
            READING.remove();
        } else {
            READING.set(heap);
        }
        return before;
    }

    static @Nullable Heap known(HeapId id) {
        Heap reading = READING.get();
        if (reading != null && reading.id().equals(id)) {
            return reading;
        }
        Heap heap = HEAPS.get(id);
        HeapPort port = heap == null ? TaskHeaps.port() : null;
        return port == null ? heap : open(id, port, 0).heap;
    }

    /** The heap that this process uses; null if there's none, or more than one. */
    static @Nullable Heap only() {
        Heap found = null;
        for (Heap each : HEAPS.values()) {
            if (each.keeper().isUsed()) {
                if (found != null) {
                    return null;
                }
                found = each;
            }
        }
        return found;
    }

    /** The heap of the job whose task this process runs. */
    static SharedHeap ofTask(HeapId job) {
        Heap heap = known(job);
        if (heap == null) {
            throw new IllegalStateException("no task runs in this process");
        }
        return new SharedHeap(heap);
    }

    static void releaseAll() {
        HEAPS.values().forEach(heap -> heap.release(List.of()));
    }

    @SuppressWarnings("checkstyle:IllegalCatch")
    static void endAll() {
        for (Heap heap : HEAPS.values()) {
            HEAPS.remove(heap.id(), heap);
            try {
                heap.end(false);
            } catch (RuntimeException e) {
                continue; // who waits for the task's end hears of that by its result
            }
        }
    }

    /**
     * Serializes something for tasks: what it holds of shared objects is in this heap from then on. When this returns, the space has them, and all that the thread has changed.
     *
     * @throws E what the serialization throws
     */
    public <T extends @Nullable Object, E extends Exception> T send(Serialization<T, E> serialization) throws E {
        try (var newcomers = new Newcomers(heap)) {
            Newcomers before = newcomers.enter();
            T sent;
            try {
                sent = serialization.run();
            } finally {
                Newcomers.leave(before);
            }
            heap.release(newcomers, List.of());
            return sent;
        }
    }

    /**
     * Does something with an object whose class may not be woven: it has the monitor as long, and the object, with all that it refers to, is up to date before.
     *
     * @param changes whether others are to have what is different then
     */
    public <R extends @Nullable Object> R within(HeapObject object, boolean changes, Supplier<R> function) {
        object.monitor().enter();
        try {
            heap.fetching().fetchAll();
            heap.fetching().refreshArrays();
            try {
                return function.get();
            } finally {
                if (changes) {
                    heap.touchAll();
                }
            }
        } finally {
            object.monitor().exit();
        }
    }

    /** Makes an object of a class that isn't woven, for {@link #within}. */
    public static <T> T makePlain(Supplier<T> constructor) {
        return PlainFields.make(constructor);
    }

    /** Gives up what the calling thread has changed: whoever {@linkplain #acquire acquires} afterwards sees it. */
    public void release() {
        heap.release(List.of());
    }

    /** Sees whatever others have given up. */
    public void acquire() {
        heap.acquire();
    }

    /** Whether anything of it is here. */
    public boolean isInUse() {
        return heap.keeper().isUsed();
    }

    /** Whether the space has it no more, or this process doesn't use it any longer. */
    public boolean isOver() {
        return heap.keeper().isOver();
    }

    /** An object that others find by this number, from 1 to 255; the first who asks makes it. */
    public HeapObject root(long number, Supplier<? extends HeapObject> first) {
        return heap.numbers().root(number, first);
    }

    /** Its space is about to end: this process asks for no more news. Whatever else it asks fails then. */
    public void forget() {
        HEAPS.remove(heap.id(), heap);
        heap.keeper().end();
    }

    /**
     * As {@link #close}, and nobody else is to use it any more.
     *
     * @throws HeapFailure if its last state couldn't be had, or the space can't be told: then it goes when its lease is over
     */
    public void finish() {
        try {
            close();
        } finally {
            heap.port()
                    .step(new HeapStep(
                            heap.id(),
                            0,
                            0,
                            List.of(),
                            List.of(),
                            List.of(),
                            List.of(),
                            new HeapStep.End(),
                            List.of()));
        }
    }

    /**
     * This process no longer uses it: its objects stay as they are at last, and are this process's own.
     *
     * @throws HeapFailure if their last state couldn't be had
     */
    @Override
    public void close() {
        HEAPS.remove(heap.id(), heap);
        heap.end(true);
    }
}
