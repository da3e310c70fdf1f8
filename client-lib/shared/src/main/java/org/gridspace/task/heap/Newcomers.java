package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Nodes that a thread is about to give the space: found while others were written, and to be written themselves. One thread of a process at a time has some, so that nobody
 * refers to what isn't there yet. Confined to that thread.
 */
final class Newcomers implements AutoCloseable {
    private static final ThreadLocal<@Nullable Newcomers> CURRENT = new ThreadLocal<>();

    final Heap heap;
    final List<Node> nodes = new ArrayList<>();

    /** What the thread's bytes refer to: the program may forget it before the space has them. */
    final List<ObjectNode> referred = new ArrayList<>();

    private final boolean isAllowed;
    private boolean first = true;

    /** There's a node that the space doesn't know, where none is expected. */
    static final class Found extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Found() {
            super(null, null, false, false);
        }
    }

    Newcomers(Heap heap) {
        this(heap, true);
    }

    private Newcomers(Heap heap, boolean isAllowed) {
        this.heap = heap;
        this.isAllowed = isAllowed;
    }

    /** For who only looks: a newcomer is {@link Found}. */
    static Newcomers none(Heap heap) {
        return new Newcomers(heap, false);
    }

    /** Whether what is written with these is for the space, and not only looked at. */
    boolean areSent() {
        return isAllowed;
    }

    /** Those of the thread that is serializing something for a heap; null if it isn't. */
    static @Nullable Newcomers current() {
        return CURRENT.get();
    }

    /** Makes these the thread's, and answers those that were. */
    @Nullable
    Newcomers enter() {
        Newcomers before = CURRENT.get();
        CURRENT.set(this);
        return before;
    }

    static void leave(@Nullable Newcomers before) {
        if (before == null) {
            CURRENT.remove();
        } else {
            CURRENT.set(before);
        }
    }

    /** Waits until no other thread has any. Before the first, and before a node of another thread's is referred to. */
    void claim() {
        if (!isAllowed) {
            throw new Found();
        }
        if (first) {
            first = false;
            heap.publishing().lock();
        }
    }

    /** Those that the space hasn't got are this process's alone again. */
    @Override
    public void close() {
        referred.clear();
        if (!first) {
            first = true;
            try {
                heap.newMonitors().takeBack(nodes);
            } finally {
                heap.publishing().unlock();
            }
        }
    }
}
