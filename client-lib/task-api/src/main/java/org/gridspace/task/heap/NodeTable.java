package org.gridspace.task.heap;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.jspecify.annotations.Nullable;

/**
 * The table of the shared objects and arrays (heap nodes) that this process has local copies of. A node stays in the
 * table as long as the program references its object or array. Guarded by the heap lock.
 */
final class NodeTable {
    /**
     * Maximum number of nodes whose contents are buffered before they are needed. The limit does not apply while a
     * fetch is in progress.
     */
    private static final int MAX_BUFFERED = 4_096;

    private final Map<Long, ObjectReference> objects = new HashMap<>();
    private final Map<Long, ArrayNode> arrays = new HashMap<>();
    private final Map<ArrayNode.Handle, ArrayNode> byArray = new HashMap<>();
    /** Cached list of the exposed arrays, which are checked on every release. Null if it must be rebuilt. */
    private @Nullable List<ArrayNode> exposed;

    private final ReferenceQueue<ObjectNode> goneObjects = new ReferenceQueue<>();
    private final ReferenceQueue<Object> goneArrays = new ReferenceQueue<>();
    private final Map<Long, HeapNews.Node> buffered = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, HeapNews.Node> eldest) {
            return activeFetches == 0 && size() > MAX_BUFFERED;
        }
    };
    /** The number of threads that are fetching nodes. */
    private int activeFetches;

    private static final class ObjectReference extends WeakReference<ObjectNode> {
        final long number;

        ObjectReference(ObjectNode node, ReferenceQueue<ObjectNode> queue) {
            super(node, queue);
            this.number = node.number;
        }
    }

    void add(ObjectNode node) {
        if (!(node.object instanceof Cell)) {
            node.heap.watcher().mayBeRead();
        }
        objects.put(node.number, new ObjectReference(node, goneObjects));
    }

    ArrayNode add(LocalHeap heap, long number, Object array) {
        heap.watcher().mayBeRead();
        var node = new ArrayNode(heap, number, array, goneArrays);
        arrays.put(number, node);
        byArray.put(node.handle(), node);
        return node;
    }

    void remove(ArrayNode node) {
        arrays.remove(node.number);
        byArray.remove(node.handle());
        exposed = null;
    }

    @Nullable
    ObjectNode object(long number) {
        ObjectReference reference = objects.get(number);
        return reference == null ? null : reference.get();
    }

    /** Returns an array's node, or null if the array is unknown or has been garbage collected. */
    @Nullable
    ArrayNode array(long number) {
        ArrayNode node = arrays.get(number);
        return node == null || node.array() == null ? null : node;
    }

    @Nullable
    ArrayNode array(Object array) {
        return byArray.get(new ArrayNode.Handle(array, 0, null));
    }

    @Nullable
    LocalNode node(long number) {
        ObjectNode object = object(number);
        return object == null ? array(number) : object;
    }

    /** Records that the program may hold the array in a variable from now on. */
    void expose(ArrayNode node) {
        if (!node.exposed) {
            node.exposed = true;
            exposed = null;
        }
    }

    /** Returns the arrays that the program may hold in variables. Some may just have been garbage collected. */
    List<ArrayNode> exposed() {
        removeCollected();
        List<ArrayNode> cached = exposed;
        if (cached == null) {
            cached = arrays.values().stream().filter(node -> node.exposed).toList();
            exposed = cached;
        }
        return cached;
    }

    /** Returns the number of nodes, including unreachable ones that have not been removed yet. */
    int size() {
        return objects.size() + arrays.size();
    }

    List<LocalNode> all() {
        removeCollected();
        List<LocalNode> all = new ArrayList<>(arrays.values());
        for (ObjectReference reference : objects.values()) {
            ObjectNode node = reference.get();
            if (node != null) {
                all.add(node);
            }
        }
        return all;
    }

    private void removeCollected() {
        for (Reference<?> gone = goneObjects.poll(); gone != null; gone = goneObjects.poll()) {
            objects.remove(((ObjectReference) gone).number, gone);
        }
        for (Reference<?> gone = goneArrays.poll(); gone != null; gone = goneArrays.poll()) {
            var handle = (ArrayNode.Handle) gone;
            byArray.remove(handle);
            ArrayNode node = arrays.get(handle.number);
            if (node != null && node.handle() == handle) {
                arrays.remove(handle.number);
                exposed = null;
            }
        }
    }

    /** Buffers the contents of a node until they are needed. */
    void buffer(HeapNews.Node contents) {
        buffered.put(contents.node(), contents);
    }

    /**
     * Records the start (1) or end (-1) of a fetch. Buffered contents are not evicted during a fetch, because a node
     * may refer to any number of arrays.
     */
    void adjustActiveFetches(int more) {
        activeFetches += more;
        var eldest = buffered.keySet().iterator();
        while (activeFetches == 0 && buffered.size() > MAX_BUFFERED) {
            eldest.next();
            eldest.remove();
        }
    }

    /** Returns the buffered, current contents of a node, or null if there are none. */
    HeapNews.@Nullable Node buffered(long number) {
        return buffered.get(number);
    }

    /** Drops buffered contents that are outdated or have been applied. */
    void dropBuffered(long number) {
        buffered.remove(number);
    }

    void dropBuffered() {
        buffered.clear();
    }

    /**
     * Finds the arrays that the given slots refer to, all of which must be available locally before the slots can be
     * applied.
     *
     * @param held receives the available arrays, to protect them from garbage collection
     * @param missing receives the node numbers of the other arrays
     */
    void addMissing(List<HeapPart> slots, Map<Long, Boolean> visited, List<Object> held, List<Long> missing) {
        for (HeapPart part : slots) {
            if (!org.gridspace.vocabulary.heap.HeapReference.isArrayReference(part.bytes())) {
                continue;
            }
            long number = org.gridspace.vocabulary.heap.HeapReference.node(part.bytes());
            if (visited.putIfAbsent(number, true) != null) {
                continue;
            }
            ArrayNode node = arrays.get(number);
            Object array = node == null ? null : node.array();
            if (array != null) {
                held.add(array);
                continue;
            }
            if (!(buffered(number) instanceof HeapNews.Whole contents)) {
                missing.add(number);
            } else if (!PrimitiveArrays.isPrimitiveArray(contents.type())) {
                addMissing(contents.parts(), visited, held, missing);
            }
        }
    }
}
