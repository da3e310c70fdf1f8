package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the objects and arrays that a thread is about to share for the first time. They are discovered while other
 * values are serialized, and must then be serialized themselves. Only one thread per process and heap may have such
 * unpublished objects at a time, so that no request refers to an object that the space does not have yet. Confined to
 * that thread.
 */
final class UnpublishedNodes implements AutoCloseable {
    private static final ThreadLocal<@Nullable UnpublishedNodes> CURRENT = new ThreadLocal<>();

    final LocalHeap heap;
    final List<LocalNode> nodes = new ArrayList<>();

    /** Keeps the nodes that the serialized data refers to reachable until the space has received the data. */
    final List<ObjectNode> referred = new ArrayList<>();

    private final boolean isAllowed;
    private boolean first = true;

    /** Thrown when a value that is serialized only for comparison refers to an unpublished node. */
    static final class UnpublishedNodeException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnpublishedNodeException() {
            super(null, null, false, false);
        }
    }

    UnpublishedNodes(LocalHeap heap) {
        this(heap, true);
    }

    private UnpublishedNodes(LocalHeap heap, boolean isAllowed) {
        this.heap = heap;
        this.isAllowed = isAllowed;
    }

    /**
     * Returns an instance for serializing values only to compare them. It throws {@link UnpublishedNodeException} on any unpublished node.
     */
    static UnpublishedNodes forComparison(LocalHeap heap) {
        return new UnpublishedNodes(heap, false);
    }

    /** Returns whether the serialized data will be sent to the space rather than only compared. */
    boolean areSent() {
        return isAllowed;
    }

    /** Returns the instance of the calling thread, or null if the thread is not serializing data for a heap. */
    static @Nullable UnpublishedNodes current() {
        return CURRENT.get();
    }

    /** Serializes a value, and collects the objects and arrays that it shares for the first time. */
    @SuppressWarnings("checkstyle:IllegalCatch")
    byte[] collect(Supplier<byte[]> serialization) {
        UnpublishedNodes before = enter();
        try {
            return serialization.get();
        } catch (Error e) { // thrown by the program's code; must not kill the calling thread
            throw new IllegalArgumentException("cannot share a value: " + e, e);
        } finally {
            leave(before);
        }
    }

    /** Makes this the calling thread's current instance, and returns the previous one. */
    @Nullable
    UnpublishedNodes enter() {
        UnpublishedNodes before = CURRENT.get();
        CURRENT.set(this);
        return before;
    }

    static void leave(@Nullable UnpublishedNodes before) {
        if (before == null) {
            CURRENT.remove();
        } else {
            CURRENT.set(before);
        }
    }

    /**
     * Waits until no other thread has unpublished nodes. Must be called before adding the first node, and before
     * referring to a node that another thread is publishing.
     */
    void claim() {
        if (!isAllowed) {
            throw new UnpublishedNodeException();
        }
        if (first) {
            first = false;
            heap.publishing().lock();
        }
    }

    /** Makes the nodes that were not published local again, and lets other threads publish. */
    @Override
    public void close() {
        referred.clear();
        if (!first) {
            first = true;
            try {
                heap.monitorPublisher().rollBack(nodes);
            } finally {
                heap.publishing().unlock();
            }
        }
    }
}
