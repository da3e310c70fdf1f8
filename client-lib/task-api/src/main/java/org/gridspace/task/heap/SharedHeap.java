package org.gridspace.task.heap;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gridspace.vocabulary.DualClockTime;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/**
 * A handle to a shared heap, used by the code that submits tasks, runs tasks or shares objects by name. Open heaps are
 * kept in one table per process, because deserialization looks them up by ID. Thread-safe.
 */
public final class SharedHeap implements AutoCloseable {
    private static final Map<Key, LocalHeap> HEAPS = new ConcurrentHashMap<>();

    private static final ThreadLocal<@Nullable LocalHeap> READING = new ThreadLocal<>();

    private final LocalHeap heap;

    private record Key(HeapId id, Object member, Object space) {}

    /** An action that serializes a value. */
    @FunctionalInterface
    public interface Serialization<T extends @Nullable Object, E extends Exception> {
        T run() throws E;
    }

    private SharedHeap(LocalHeap heap) {
        this.heap = heap;
    }

    /**
     * Opens the heap with the given ID, or returns a handle to it if the same member has already opened it.
     *
     * @param port the connection to the space that stores the heap
     * @param member identifies the member as which the port connects; different members never share a copy of a heap
     * @param leaseMillis how long the space keeps the heap after the last contact with this process, or 0 if other
     *     processes renew the lease
     */
    public static SharedHeap open(HeapId id, HeapPort port, Object member, long leaseMillis) {
        LocalHeap heap = HEAPS.computeIfAbsent(
                new Key(id, member, port.space()),
                key -> new LocalHeap(id, port, leaseMillis, MemoryOrder.OF_PROCESS, DualClockTime::now));
        heap.watcher().countUsers(1);
        return new SharedHeap(heap);
    }

    /** Opens a heap in a process that acts for only one member, such as a sandbox process. */
    public static SharedHeap open(HeapId id, HeapPort port, long leaseMillis) {
        return open(id, port, "", leaseMillis);
    }

    /** Sets the heap whose values the calling thread is deserializing, and returns the previous one. */
    static @Nullable LocalHeap reading(@Nullable LocalHeap heap) {
        LocalHeap before = READING.get();
        if (heap == null) {
            READING.remove();
        } else {
            READING.set(heap);
        }
        return before;
    }

    static boolean isReading() {
        return READING.get() != null;
    }

    static @Nullable LocalHeap known(HeapId id) {
        LocalHeap reading = READING.get();
        if (reading != null && reading.id().equals(id)) {
            return reading;
        }
        LocalHeap heap = reading == null ? ofOnlyMember(id) : ofSameMember(id, reading);
        HeapPort port = heap == null ? TaskHeaps.port() : null;
        return port == null ? heap : open(id, port, 0).heap;
    }

    /** Returns the heap with the given ID that the member of another open heap has opened, or null. */
    private static @Nullable LocalHeap ofSameMember(HeapId id, LocalHeap other) {
        for (Map.Entry<Key, LocalHeap> open : HEAPS.entrySet()) {
            if (open.getValue() == other) {
                Key key = open.getKey();
                LocalHeap inSameSpace = HEAPS.get(new Key(id, key.member(), key.space()));
                return inSameSpace == null ? ofMember(id, key.member()) : inSameSpace;
            }
        }
        return null;
    }

    private static @Nullable LocalHeap ofMember(HeapId id, Object member) {
        return HEAPS.entrySet().stream()
                .filter(open ->
                        open.getKey().id().equals(id) && open.getKey().member().equals(member))
                .map(Map.Entry::getValue)
                .findAny()
                .orElse(null);
    }

    /** Returns the open heap with the given ID, or null if no member or several members have opened it. */
    private static @Nullable LocalHeap ofOnlyMember(HeapId id) {
        LocalHeap found = null;
        for (LocalHeap each : HEAPS.values()) {
            if (each.id().equals(id)) {
                if (found != null) {
                    return null;
                }
                found = each;
            }
        }
        return found;
    }

    /** Returns the only heap that this process uses, or null if it uses none or more than one. */
    static @Nullable LocalHeap only() {
        LocalHeap found = null;
        for (LocalHeap each : HEAPS.values()) {
            if (each.watcher().isUsed()) {
                if (found != null) {
                    return null;
                }
                found = each;
            }
        }
        return found;
    }

    /** Returns a heap that this process has opened, or that its running task can open. */
    static @Nullable SharedHeap ifKnown(HeapId id) {
        LocalHeap heap = known(id);
        return heap == null ? null : new SharedHeap(heap);
    }

    static void leaveAll(Consumer<String> warnings) {
        HEAPS.values().forEach(heap -> new SharedHeap(heap).leave(warnings));
    }

    /** Runs the {@linkplain Cell#atEnd actions for the end} of the task or program. The heap remains usable. */
    public void leave(Consumer<String> warnings) {
        heap.endActions.forEach(action -> action.run(warnings));
    }

    /** Like {@link #leave}, but only reports a lost change to a value in a shared field. */
    public void checkValues(Consumer<String> warnings) {
        heap.dirtyMarker().lentValues().run(warnings);
    }

    static void releaseAll() {
        HEAPS.values().forEach(heap -> heap.release(List.of(), true));
    }

    @SuppressWarnings("checkstyle:IllegalCatch")
    static void endAll() {
        for (LocalHeap heap : HEAPS.values()) {
            HEAPS.values().remove(heap);
            try {
                heap.end(false);
            } catch (RuntimeException e) {
                continue; // the master learns of the failure from the task's result
            }
        }
    }

    /**
     * Serializes a value for tasks and adds the shared objects that it contains to this heap. When this method returns,
     * the space has those objects, and the calling thread's changes in all heaps.
     *
     * @throws E if serialization fails
     */
    public <T extends @Nullable Object, E extends Exception> T send(Serialization<T, E> serialization) throws E {
        heap.order().releaseAllBut(heap, false);
        try (var unpublished = new UnpublishedNodes(heap)) {
            UnpublishedNodes before = unpublished.enter();
            T sent;
            try {
                sent = serialization.run();
            } finally {
                UnpublishedNodes.leave(before);
            }
            if (heap.watcher().hasData() || !unpublished.nodes.isEmpty() || heap.state().hasDirtyCells) {
                heap.release(unpublished, List.of()); // otherwise the monitors of the cells have published everything
            }
            return sent;
        }
    }

    /**
     * Runs a function while holding the monitor of an object whose class need not be woven. The object and everything
     * that it refers to are refreshed first.
     *
     * @param changes whether to publish the changes that the function makes
     */
    public <R extends @Nullable Object> R within(HeapObject object, boolean changes, Supplier<R> function) {
        object.monitor().enter();
        try {
            heap.refresher().fetchAll();
            heap.refresher().refreshArrays();
            try {
                return function.get();
            } finally {
                if (changes) {
                    heap.dirtyMarker().markAllDirty();
                }
            }
        } finally {
            object.monitor().exit();
        }
    }

    /** Creates an instance of an unwoven shared class, for use with {@link #within}. */
    public static <T> T makePlain(Supplier<T> constructor) {
        return ReflectiveFields.make(constructor);
    }

    /**
     * Publishes the calling thread's changes. They are visible to any process that calls {@link #acquire} afterwards.
     */
    public void release() {
        heap.release(List.of());
    }

    /** Makes all changes that other processes have published visible in this process. */
    public void acquire() {
        heap.acquire();
    }

    /** Works like {@link #acquire}, and then refreshes the other heaps of this process. */
    public void acquireAll() {
        heap.acquire();
        heap.acquireOthers();
    }

    /** Makes this process's present and later waits in the heap throw, for the given reason. With null, later waits are allowed again. */
    public void setLostPartner(@Nullable String why) {
        heap.waits().setLostPartner(why);
    }

    /** Returns the heaps of the given objects. */
    public static List<SharedHeap> of(ReferencedSharedObjects objects) {
        return objects.byHeap().keySet().stream().map(SharedHeap::new).toList();
    }

    /** Returns whether this process has accessed the heap. */
    public boolean isInUse() {
        return heap.watcher().isUsed();
    }

    /** Returns whether the heap no longer exists in the space, or this process has stopped using it. */
    public boolean isOver() {
        return heap.watcher().isOver();
    }

    /**
     * Returns the root object with the given well-known number, from 1 to 255. The first caller in any process creates
     * it.
     */
    public HeapObject root(long number, Supplier<? extends HeapObject> first) {
        return heap.resolver().root(number, first);
    }

    /** Records that the grid which has opened this handle is closed, so that its objects delay no other synchronizer. */
    public void onGridClosed() {
        heap.watcher().countUsers(-1);
    }

    /** Stops using a heap that the space has removed. */
    public void onRemoved() {
        HEAPS.values().remove(heap);
        heap.watcher().onRemoved();
    }

    /** Stops watching the heap because its space is about to shut down. Any later request fails. */
    public void forget() {
        HEAPS.values().remove(heap);
        heap.watcher().end();
    }

    /**
     * Closes the heap like {@link #close}, and then deletes it from the space.
     *
     * @throws HeapFailure if the final state cannot be fetched, or if the space cannot be notified, in which case the
     *     heap is deleted when its lease expires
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
     * Stops using the heap. Its objects are refreshed one last time and become local to this process.
     *
     * @throws HeapFailure if their final state cannot be fetched
     */
    @Override
    public void close() {
        HEAPS.values().remove(heap);
        heap.end(true);
    }
}
