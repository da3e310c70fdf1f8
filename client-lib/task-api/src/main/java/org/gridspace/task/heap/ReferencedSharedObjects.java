package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.task.heap.SharedHeap.Serialization;
import org.gridspace.vocabulary.heap.HeapGcAction.Pinning;
import org.jspecify.annotations.Nullable;

/**
 * Collects the shared objects that serialized data refers to, and protects them from garbage collection. The space
 * cannot see references in serialized data, so the writer must keep the objects alive until the data is read. They stay
 * alive as long as this instance is reachable. An object that is serialized while no instance is collecting is pinned
 * for the lifetime of its heap. Confined to one thread at a time.
 */
public final class ReferencedSharedObjects {
    private static final ThreadLocal<@Nullable ReferencedSharedObjects> CURRENT = new ThreadLocal<>();

    private final Set<ObjectNode> nodes = new LinkedHashSet<>();
    private boolean isReading;

    /** An action that deserializes an object. */
    @FunctionalInterface
    public interface Reading<E extends Exception> {
        @Nullable
        Object run() throws E;
    }

    /** Creates an empty collection. */
    public ReferencedSharedObjects() {}

    /**
     * Serializes a task's result and pins its shared objects until the result is {@linkplain #ofResult read}.
     *
     * @throws E if serialization fails
     */
    public static <T extends @Nullable Object, E extends Exception> T inResult(Serialization<T, E> writing) throws E {
        var mentions = new ReferencedSharedObjects();
        T written = mentions.writing(writing);
        mentions.byHeap().forEach((heap, mentioned) -> heap.gcRoots().pin(Pinning.UNTIL_READ, mentioned));
        return written;
    }

    /**
     * Deserializes a task's result and unpins its shared objects. The result must not be read again.
     *
     * @throws E if deserialization fails
     */
    public static <E extends Exception> @Nullable Object ofResult(Reading<E> reading) throws E {
        var mentions = new ReferencedSharedObjects();
        try {
            return mentions.reading(reading);
        } finally {
            mentions.byHeap().forEach(ReferencedSharedObjects::unpin);
        }
    }

    /** Unpins nodes and never retries, because unpinning twice would remove the pin of another result. */
    private static void unpin(LocalHeap heap, List<ObjectNode> nodes) {
        try {
            heap.gcRoots().pin(Pinning.READ, nodes);
        } catch (HeapFailure e) {
            return; // the nodes stay pinned, which does not affect the result
        }
    }

    /**
     * Runs a serialization and records the shared objects that it writes.
     *
     * @throws E if serialization fails
     */
    public <T extends @Nullable Object, E extends Exception> T writing(Serialization<T, E> writing) throws E {
        ReferencedSharedObjects before = begin(false);
        try {
            return writing.run();
        } finally {
            CURRENT.set(before);
        }
    }

    /** Runs a deserialization and records the shared objects that it reads. */
    <E extends Exception> @Nullable Object reading(Reading<E> reading) throws E {
        ReferencedSharedObjects before = begin(true);
        try {
            return reading.run();
        } finally {
            CURRENT.set(before);
        }
    }

    /** Makes this the calling thread's current instance, and returns the previous one. */
    private @Nullable ReferencedSharedObjects begin(boolean reads) {
        ReferencedSharedObjects before = CURRENT.get();
        CURRENT.set(this);
        isReading = reads;
        return before;
    }

    /** Called when the calling thread serializes a reference to a shared object. */
    static void written(ObjectNode node) {
        ReferencedSharedObjects current = CURRENT.get();
        if (current == null || current.isReading) {
            node.heap.gcRoots().pin(Pinning.FOR_GOOD, List.of(node));
        } else {
            current.nodes.add(node);
        }
    }

    /** Called when the calling thread has deserialized a reference to a shared object. */
    static void read(@Nullable ObjectNode node) {
        ReferencedSharedObjects current = CURRENT.get();
        if (node != null && current != null && current.isReading) {
            current.nodes.add(node);
        }
    }

    /** Returns whether no shared objects were recorded. */
    public boolean isEmpty() {
        return nodes.isEmpty();
    }

    /** Returns the recorded nodes grouped by heap, in the order in which they were encountered. */
    Map<LocalHeap, List<ObjectNode>> byHeap() {
        Map<LocalHeap, List<ObjectNode>> byHeap = new LinkedHashMap<>();
        for (ObjectNode node : nodes) {
            byHeap.computeIfAbsent(node.heap, heap -> new ArrayList<>()).add(node);
        }
        return byHeap;
    }
}
