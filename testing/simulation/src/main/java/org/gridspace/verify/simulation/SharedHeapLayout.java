package org.gridspace.verify.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.gridspace.verify.history.SharedField;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReference;

/**
 * Defines the objects of the shared test heap. Each object has plain fields, a field that gets a new array on every
 * write, and a field whose primitive array is modified in place. Each request that changes the heap also creates a
 * marker node that is never modified. The marker's version therefore records the number of the change that the request
 * made.
 */
final class SharedHeapLayout {
    /** Number of shared objects. They are numbered from 1. */
    static final int OBJECTS = 3;

    static final int FIELDS = 4;
    /** Indexes of the fields that reference arrays. */
    static final int[] REFERENCES = {2, 3};

    private static final int REPLACED = 2;
    private static final int IN_PLACE = 3;
    /** The object whose first field is bound to the session that writes it. */
    private static final int SESSION_BOUND_OBJECT = OBJECTS;

    private static final long BLOCKS = 100;
    private static final long STEPS = 1_000;
    private static final long ARRAYS = 1_000_000_000;

    private SharedHeapLayout() {}

    static boolean isReference(int field) {
        return field == REPLACED || field == IN_PLACE;
    }

    static SharedField cell(int object, int field) {
        return new SharedField(object, field, object == SESSION_BOUND_OBJECT && field == 0);
    }

    /**
     * Returns whether threads may wait for signals on an object's monitor. Only objects without a session-bound field
     * qualify, so that all signals come from other threads and none from the end of a session.
     */
    static boolean isAwaited(int object) {
        return object != SESSION_BOUND_OBJECT;
    }

    /**
     * Returns the heap changes of a step that writes its number into the given cells. Each cell's object must either
     * exist or be known to {@code cachedHeap} as absent.
     */
    static List<HeapChange> changes(long number, List<SharedField> cells, CachedHeap cachedHeap) {
        var changes = new ArrayList<HeapChange>();
        if (cells.isEmpty()) {
            return changes;
        }
        byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        Map<Integer, List<HeapPart>> objects = new TreeMap<>();
        for (SharedField cell : cells) {
            List<HeapPart> parts = objects.computeIfAbsent(cell.object(), any -> new ArrayList<>());
            if (cell.field() == REPLACED) {
                long array = ARRAYS * cell.object() + number;
                changes.add(new HeapChange.Made(array, HeapKind.ARRAY, "Object[]", 1, List.of(new HeapPart(0, value))));
                parts.add(new HeapPart(REPLACED, HeapReference.toArray(array)));
            } else if (cell.field() != IN_PLACE) {
                parts.add(new HeapPart(cell.field(), value, cell.bound()));
            } else if (!cachedHeap.isAbsent(cell.object())) {
                changes.add(new HeapChange.Written(BLOCKS + cell.object(), List.of(new HeapPart(0, value))));
            }
        }
        objects.forEach((object, parts) -> {
            if (cachedHeap.isAbsent(object)) {
                boolean isSet = cells.contains(cell(object, IN_PLACE));
                changes.add(new HeapChange.Made(
                        BLOCKS + object,
                        HeapKind.BLOCK,
                        "long[]",
                        Long.BYTES,
                        isSet ? List.of(new HeapPart(0, value)) : List.of()));
                parts.add(new HeapPart(IN_PLACE, HeapReference.toArray(BLOCKS + object)));
                changes.add(new HeapChange.Made(object, HeapKind.OBJECT, "Shared" + object, FIELDS, parts));
            } else if (!parts.isEmpty()) {
                changes.add(new HeapChange.Written(object, parts));
            }
        });
        changes.add(new HeapChange.Made(STEPS + number, HeapKind.OBJECT, "Step", 0, List.of()));
        return changes;
    }

    /** Returns the change number of each step that a reply reports, by step number. */
    static Map<Long, Long> steps(HeapNews news) {
        Map<Long, Long> steps = new HashMap<>();
        for (HeapNews.Node node : news.nodes()) {
            if (node.node() > STEPS && node.node() < ARRAYS) {
                steps.put(node.node() - STEPS, node.version());
            }
        }
        return steps;
    }
}
