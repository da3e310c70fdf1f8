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

/** Which nodes of a heap this process has, as long as the program has them. Guarded by the heap's lock. */
final class Known {
    /** Contents that have come before anybody wanted them. Whoever is fetching something may need more of them at once. */
    private static final int MOST_EARLY = 4_096;

    private final Map<Long, ObjectReference> objects = new HashMap<>();
    private final Map<Long, ArrayNode> arrays = new HashMap<>();
    private final Map<ArrayNode.Handle, ArrayNode> byArray = new HashMap<>();
    /** Those that are lent: they are looked at whenever something is given up. Null if that has changed. */
    private @Nullable List<ArrayNode> lent;

    private final ReferenceQueue<ObjectNode> goneObjects = new ReferenceQueue<>();
    private final ReferenceQueue<Object> goneArrays = new ReferenceQueue<>();
    private final Map<Long, HeapNews.Node> early = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, HeapNews.Node> eldest) {
            return fetching == 0 && size() > MOST_EARLY;
        }
    };
    /** Threads that fetch something. */
    private int fetching;

    private static final class ObjectReference extends WeakReference<ObjectNode> {
        final long number;

        ObjectReference(ObjectNode node, ReferenceQueue<ObjectNode> queue) {
            super(node, queue);
            this.number = node.number;
        }
    }

    void add(ObjectNode node) {
        if (!(node.object instanceof Cell)) {
            node.heap.keeper().mayBeRead();
        }
        objects.put(node.number, new ObjectReference(node, goneObjects));
    }

    ArrayNode add(Heap heap, long number, Object array) {
        heap.keeper().mayBeRead();
        var node = new ArrayNode(heap, number, array, goneArrays);
        arrays.put(number, node);
        byArray.put(node.handle(), node);
        return node;
    }

    void remove(ArrayNode node) {
        arrays.remove(node.number);
        byArray.remove(node.handle());
        lent = null;
    }

    @Nullable
    ObjectNode object(long number) {
        ObjectReference reference = objects.get(number);
        return reference == null ? null : reference.get();
    }

    /** An array's node, if the array is still there. */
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
    Node node(long number) {
        ObjectNode object = object(number);
        return object == null ? array(number) : object;
    }

    /** The program may have it in a variable from now on. */
    void lend(ArrayNode node) {
        if (!node.lent) {
            node.lent = true;
            lent = null;
        }
    }

    /** What the program may have in variables; of some it may just have forgotten the array. */
    List<ArrayNode> lent() {
        tidy();
        List<ArrayNode> its = lent;
        if (its == null) {
            its = arrays.values().stream().filter(node -> node.lent).toList();
            lent = its;
        }
        return its;
    }

    /** How many there are, with those that the program has forgotten and the JVM hasn't told of. */
    int size() {
        return objects.size() + arrays.size();
    }

    List<Node> all() {
        tidy();
        List<Node> all = new ArrayList<>(arrays.values());
        for (ObjectReference reference : objects.values()) {
            ObjectNode node = reference.get();
            if (node != null) {
                all.add(node);
            }
        }
        return all;
    }

    private void tidy() {
        for (Reference<?> gone = goneObjects.poll(); gone != null; gone = goneObjects.poll()) {
            objects.remove(((ObjectReference) gone).number, gone);
        }
        for (Reference<?> gone = goneArrays.poll(); gone != null; gone = goneArrays.poll()) {
            var handle = (ArrayNode.Handle) gone;
            byArray.remove(handle);
            ArrayNode node = arrays.get(handle.number);
            if (node != null && node.handle() == handle) {
                arrays.remove(handle.number);
                lent = null;
            }
        }
    }

    /** Keeps contents for whoever comes to want them. */
    void keep(HeapNews.Node contents) {
        early.put(contents.node(), contents);
    }

    /** A thread begins, or ends, to fetch something that may refer to any number of arrays. */
    void keepAll(int more) {
        fetching += more;
        var eldest = early.keySet().iterator();
        while (fetching == 0 && early.size() > MOST_EARLY) {
            eldest.next();
            eldest.remove();
        }
    }

    /** Contents that have come, as of now; null for none. */
    HeapNews.@Nullable Node early(long number) {
        return early.get(number);
    }

    /** They aren't as of now any more, or are in use. */
    void forgetEarly(long number) {
        early.remove(number);
    }

    void forgetEarly() {
        early.clear();
    }

    /**
     * Arrays that have to be here before something can refer to them.
     *
     * @param held gets those that are: the program may have forgotten them
     * @param missing gets the numbers of those that aren't
     */
    void addMissing(List<HeapPart> slots, Map<Long, Boolean> looked, List<Object> held, List<Long> missing) {
        for (HeapPart part : slots) {
            if (!org.gridspace.vocabulary.heap.HeapReference.is(part.bytes())) {
                continue;
            }
            long number = org.gridspace.vocabulary.heap.HeapReference.node(part.bytes());
            if (looked.putIfAbsent(number, true) != null) {
                continue;
            }
            ArrayNode node = arrays.get(number);
            Object array = node == null ? null : node.array();
            if (array != null) {
                held.add(array);
                continue;
            }
            if (!(early(number) instanceof HeapNews.Whole contents)) {
                missing.add(number);
            } else if (!Blocks.isBlock(contents.type())) {
                addMissing(contents.parts(), looked, held, missing);
            }
        }
    }
}
