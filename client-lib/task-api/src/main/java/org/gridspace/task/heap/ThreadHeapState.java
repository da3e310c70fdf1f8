package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/**
 * The state of one thread in one shared heap: the fields that it has modified since it last published its changes, and
 * the monitors that it holds. Only that thread modifies the state, under the heap lock. It may read the state without
 * the lock.
 */
final class ThreadHeapState {
    /** Maps each thread to its states in all heaps in which it holds a monitor. */
    private static final Map<Thread, List<ThreadHeapState>> BUSY = new WeakHashMap<>(); // guarded by itself

    final Thread thread;
    private final List<ThreadHeapState> busy;
    private final List<Monitor> heldMonitors = new CopyOnWriteArrayList<>();
    /** The monitor of the root object that the thread is creating, or null if it is not creating one. */
    private volatile @Nullable Root root;

    private final AtomicInteger entries = new AtomicInteger();

    final List<HeapStep.Signal> signals = new ArrayList<>();
    final HeldValues heldValues = new HeldValues();
    private final Map<ObjectNode, DirtyFields> dirtyObjects = new IdentityHashMap<>();
    /**
     * Whether the thread has ever modified an object or entered a monitor, which identifies it as a thread of the
     * program.
     */
    boolean isActive;
    /** Whether a {@link Cell} is among the objects with dirty marks. */
    boolean hasDirtyCells;

    private record Root(Object session, long token) {}

    ThreadHeapState(Thread thread) {
        this.thread = thread;
        synchronized (BUSY) {
            busy = BUSY.computeIfAbsent(thread, unused -> new CopyOnWriteArrayList<>());
        }
    }

    /**
     * Returns the tokens of all monitors that the thread holds in the given session, including those in other heaps.
     */
    List<Long> heldAnywhere(Object session) {
        List<Long> held = new ArrayList<>();
        for (ThreadHeapState state : busy) {
            Root heldRoot = state.root;
            if (heldRoot != null && heldRoot.session.equals(session)) {
                held.add(heldRoot.token);
            }
            for (Monitor monitor : state.heldMonitors) {
                long token = monitor.tokenFor(session);
                if (token != 0) {
                    held.add(token);
                }
            }
        }
        return held;
    }

    /** Returns the number of monitors that the thread holds in all heaps. */
    int monitorsAnywhere() {
        int count = 0;
        for (ThreadHeapState state : busy) {
            count += state.heldMonitors.size();
        }
        return count;
    }

    /** Returns whether the thread holds the monitor of a shared object in any heap, and not only that of a cell. */
    boolean isInObjectMonitor() {
        for (ThreadHeapState state : busy) {
            for (Monitor monitor : state.heldMonitors) {
                if (!monitor.isOfCell()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the monitors that the thread holds, outermost first. */
    List<Monitor> heldMonitors() {
        return heldMonitors;
    }

    /** Returns the tokens of the monitors that the thread holds and of those that it is returning to the space. */
    List<Long> held(List<HeapStep.Monitor> back) {
        var held = new LinkedHashSet<Long>();
        heldMonitors.forEach(monitor -> held.add(monitor.token()));
        back.forEach(monitor -> held.add(monitor.token()));
        held.remove(0L);
        return List.copyOf(held);
    }

    /** Returns the number of times that the thread has entered a monitor. */
    int entries() {
        return entries.get();
    }

    void enter(Monitor monitor) {
        isActive = true;
        entries.incrementAndGet();
        if (!isBusy()) {
            busy.add(this);
        }
        heldMonitors.add(monitor);
    }

    void leave(Monitor monitor) {
        if (heldMonitors.remove(monitor) && !isBusy()) {
            busy.remove(this);
        }
    }

    private boolean isBusy() {
        return root != null || !heldMonitors.isEmpty();
    }

    /** Records that the thread is creating a root object and holds its monitor in the given session. */
    void beginRoot(Object session, long token) {
        if (!isBusy()) {
            busy.add(this);
        }
        root = new Root(session, token);
    }

    void endRoot() {
        root = null;
        if (!isBusy()) {
            busy.remove(this);
        }
    }

    /** Returns the thread's dirty marks for an object, creating them if necessary. */
    DirtyFields dirtyFields(ObjectNode node) {
        isActive = true;
        hasDirtyCells |= node.object instanceof Cell;
        return dirtyObjects.computeIfAbsent(node, key -> new DirtyFields(thread, key));
    }

    @Nullable
    DirtyFields findDirtyFields(ObjectNode node) {
        return dirtyObjects.get(node);
    }

    List<DirtyFields> dirtyObjects() {
        return new ArrayList<>(dirtyObjects.values());
    }

    boolean hasDirtyFields() {
        return !dirtyObjects.isEmpty();
    }

    /** Clears all dirty marks after the thread has published its changes. */
    void clearDirtyFields() {
        for (DirtyFields dirtyFields : dirtyObjects.values()) {
            dirtyFields.written = 0;
            dirtyFields.writeThrough = 0;
            dirtyFields.exposed = 0;
        }
        dirtyObjects.clear();
        hasDirtyCells = false;
    }
}
