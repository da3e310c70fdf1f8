package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.task.heap.SharedHeap.Serialization;
import org.gridspace.vocabulary.heap.HeapCustody.Pinning;
import org.jspecify.annotations.Nullable;

/**
 * The shared objects that some bytes refer to. The space doesn't see such references, so whoever makes the bytes has to see to it that the objects stay until they are read: they do as long as this
 * process has this. What is serialized without anybody noting it stays as long as its heap. Confined to one thread at a time.
 */
public final class Mentions {
    private static final ThreadLocal<@Nullable Mentions> CURRENT = new ThreadLocal<>();

    private final Set<ObjectNode> nodes = new LinkedHashSet<>();
    private boolean isReading;

    /** Makes an object of bytes. */
    @FunctionalInterface
    public interface Reading<E extends Exception> {
        @Nullable
        Object run() throws E;
    }

    /** None so far. */
    public Mentions() {}

    /**
     * Writes a task's result, whose shared objects stay until it is {@linkplain #ofResult read}.
     *
     * @throws E what the serialization throws
     */
    public static <T extends @Nullable Object, E extends Exception> T inResult(Serialization<T, E> writing) throws E {
        var mentions = new Mentions();
        T written = mentions.writing(writing);
        mentions.byHeap().forEach((heap, its) -> heap.holdings().pin(Pinning.UNTIL_READ, its));
        return written;
    }

    /**
     * Reads a task's result, which nobody reads again.
     *
     * @throws E what reading throws
     */
    public static <E extends Exception> @Nullable Object ofResult(Reading<E> reading) throws E {
        var mentions = new Mentions();
        try {
            return mentions.reading(reading);
        } finally {
            mentions.byHeap().forEach(Mentions::unpin);
        }
    }

    /** Once at most, whatever comes of it: a pin that is taken away twice is another result's. */
    private static void unpin(Heap heap, List<ObjectNode> nodes) {
        try {
            heap.holdings().pin(Pinning.READ, nodes);
        } catch (HeapFailure e) {
            return; // they stay, and the result is no worse for that
        }
    }

    /**
     * Makes bytes, and notes what they refer to.
     *
     * @throws E what the serialization throws
     */
    public <T extends @Nullable Object, E extends Exception> T writing(Serialization<T, E> writing) throws E {
        Mentions before = begin(false);
        try {
            return writing.run();
        } finally {
            CURRENT.set(before);
        }
    }

    /** The same of bytes that are read. */
    <E extends Exception> @Nullable Object reading(Reading<E> reading) throws E {
        Mentions before = begin(true);
        try {
            return reading.run();
        } finally {
            CURRENT.set(before);
        }
    }

    /** Makes these the calling thread's, and answers those that were. */
    private @Nullable Mentions begin(boolean reads) {
        Mentions before = CURRENT.get();
        CURRENT.set(this);
        isReading = reads;
        return before;
    }

    /** The calling thread makes bytes of a reference. */
    static void written(ObjectNode node) {
        Mentions current = CURRENT.get();
        if (current == null || current.isReading) {
            node.heap.holdings().pin(Pinning.FOR_GOOD, List.of(node));
        } else {
            current.nodes.add(node);
        }
    }

    /** It has read one. */
    static void read(@Nullable ObjectNode node) {
        Mentions current = CURRENT.get();
        if (node != null && current != null && current.isReading) {
            current.nodes.add(node);
        }
    }

    /** Whether there are none. */
    public boolean isEmpty() {
        return nodes.isEmpty();
    }

    /** In the order in which they were met. */
    Map<Heap, List<ObjectNode>> byHeap() {
        Map<Heap, List<ObjectNode>> byHeap = new LinkedHashMap<>();
        for (ObjectNode node : nodes) {
            byHeap.computeIfAbsent(node.heap, heap -> new ArrayList<>()).add(node);
        }
        return byHeap;
    }
}
