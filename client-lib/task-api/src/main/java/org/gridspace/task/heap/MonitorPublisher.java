package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/**
 * Converts the local monitor of an object into a distributed monitor when the object is shared for the first time.
 * Thread-safe.
 */
final class MonitorPublisher {
    private final LocalHeap heap;

    MonitorPublisher(LocalHeap heap) {
        this.heap = heap;
    }

    /** Acquires from the space each monitor that a local thread holds, before any other process can see the object. */
    void enter(List<LocalNode> newNodes) {
        for (LocalNode node : newNodes) {
            Monitor monitor = monitorOf(node);
            Thread owner = monitor == null ? null : monitor.owner();
            if (monitor != null && owner != null && monitor.token() == 0) {
                long token = heap.ask(new HeapStep.Enter(node.number, Long.MAX_VALUE), node.number)
                        .token();
                if (monitor.adopt(token, stateOf(owner))) {
                    heap.watcher().kept(node.number, monitor);
                } else {
                    heap.giveBack(new HeapStep.Monitor(node.number, token));
                }
            }
        }
    }

    /**
     * Returns whether another thread has modified one of the objects since it was collected, so that its serialized
     * form may be outdated.
     */
    boolean wereUsed(List<LocalNode> newNodes) {
        heap.lock().lock();
        try {
            return newNodes.stream()
                    .map(node -> node instanceof ObjectNode object ? object.lastAccess : null)
                    .anyMatch(dirtyFields -> dirtyFields != null && dirtyFields.thread != Thread.currentThread());
        } finally {
            heap.lock().unlock();
        }
    }

    /** Returns the node's monitor, or null if the node is an array or the monitor has never been used. */
    private static @Nullable Monitor monitorOf(LocalNode node) {
        return node instanceof ObjectNode object ? object.object.madeMonitor() : null;
    }

    private ThreadHeapState stateOf(Thread thread) {
        heap.lock().lock();
        try {
            return heap.threads().of(thread);
        } finally {
            heap.lock().unlock();
        }
    }

    /** Notifies the monitors that publishing their objects has finished. */
    void complete(List<LocalNode> newNodes) {
        for (LocalNode node : newNodes) {
            Monitor monitor = monitorOf(node);
            if (monitor != null) {
                monitor.settled(monitor.token());
                if (monitor.token() != 0 && !heap.watcher().canCacheMonitors()) {
                    monitor.giveBackIfFree(); // the owner may have exited before the object became shared
                }
            }
        }
    }

    /** Makes the nodes that could not be published local again, and returns their monitors to the space. */
    void rollBack(List<LocalNode> newNodes) {
        List<HeapStep.Monitor> entered = new ArrayList<>();
        for (LocalNode node : newNodes) {
            Monitor monitor = monitorOf(node);
            heap.lock().lock();
            try {
                if (!node.published) {
                    heap.resolver().forget(node);
                }
                if (!node.published && monitor != null) {
                    heap.threads().all().forEach(state -> state.leave(monitor));
                }
            } finally {
                heap.lock().unlock();
            }
            if (monitor != null && !node.published) {
                if (monitor.token() != 0) {
                    entered.add(new HeapStep.Monitor(node.number, monitor.token()));
                }
                monitor.settled(0);
            }
        }
        newNodes.clear();
        entered.forEach(heap::giveBack);
    }
}
