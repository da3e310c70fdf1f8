package org.gridspace.task.heap;

import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Records which fields of a heap's objects each thread may have changed, for the thread's next release. Thread-safe. */
final class DirtyMarker {
    private final ReentrantLock lock;
    private final NodeTable nodeTable; // guarded by lock
    private final ThreadStateTable threads;
    private final NodeRefresher refresher;
    private final BackgroundFlusher flusher;
    private final LentValues lentValues;

    DirtyMarker(
            LocalHeap heap,
            NodeTable nodeTable,
            ThreadStateTable threads,
            NodeRefresher refresher,
            BackgroundFlusher flusher) {
        this.lock = heap.lock();
        this.lentValues = new LentValues(heap);
        this.nodeTable = nodeTable;
        this.threads = threads;
        this.refresher = refresher;
        this.flusher = flusher;
    }

    LentValues lentValues() {
        return lentValues;
    }

    /** Marks a field as dirty because the program has read a mutable value from it. */
    void handedOut(ObjectNode node, int field, @Nullable Object value) {
        dirtyFields(node).written |= DirtyFields.bit(field);
        lentValues.onLent(node, field, value);
    }

    /** Marks a field as dirty after a write. */
    void wrote(ObjectNode node, int field) {
        dirtyFields(node).written |= DirtyFields.bit(field);
        if (!node.heap.port().isOfTask() && !(node.object instanceof Cell)) {
            node.heap.beforeChange(); // a task on a thread of the program has changed the program's own copy
        }
        lock.lock();
        try {
            if (node.isStale()) { // may have changed remotely, so send it even if it looks unchanged
                node.known[field] = SlotCodec.UNKNOWN;
            }
        } finally {
            lock.unlock();
        }
    }

    /** Marks a volatile field as dirty before a write. */
    void writes(ObjectNode node, int field) {
        DirtyFields dirtyFields = dirtyFields(node);
        dirtyFields.written |= DirtyFields.bit(field);
        dirtyFields.writeThrough |= DirtyFields.bit(field);
    }

    /**
     * Records that the program has read an array from a field.
     *
     * @param now the number of times that an array of the heap has become stale, read before this call
     */
    void exposed(ObjectNode node, int field, Object array, int now) {
        refresher.expose(array);
        DirtyFields dirtyFields = dirtyFields(node);
        dirtyFields.exposed = dirtyFields.invalidations == now
                ? dirtyFields.exposed | DirtyFields.bit(field)
                : DirtyFields.bit(field);
        dirtyFields.invalidations = now;
    }

    /** Marks all local objects and arrays as possibly modified by the calling thread. */
    void markAllDirty() {
        List<LocalNode> all;
        lock.lock();
        try {
            all = nodeTable.all();
            all.removeIf(node -> node.mustReload); // their contents have not been loaded yet
            for (LocalNode node : all) {
                if (node instanceof ArrayNode array) {
                    nodeTable.expose(array);
                }
            }
        } finally {
            lock.unlock();
        }
        for (LocalNode node : all) {
            if (node instanceof ObjectNode object) {
                dirtyFields(object).written = -1;
            }
        }
    }

    private DirtyFields dirtyFields(ObjectNode node) {
        ThreadHeapState state = threads.own();
        lock.lock();
        try {
            DirtyFields dirtyFields = state.dirtyFields(node);
            node.lastAccess = dirtyFields;
            dirtyFields.isOutsideMonitor |= !state.isInObjectMonitor();
            return dirtyFields;
        } finally {
            lock.unlock();
            if (state.heldMonitors().isEmpty()) {
                flusher.onWrite();
            }
        }
    }
}
