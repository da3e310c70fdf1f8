package org.gridspace.verify.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReference;

/**
 * Builds the nodes of the garbage-collected test heap. Objects have positive numbers and arrays have negative numbers.
 * A collection would process such a small heap in one increment, so some nodes have many empty slots, which force the
 * collection to pause during marking and sweeping.
 */
final class GcHeapLayout {
    static final int SLOTS = 2;

    static final long WIDE_ROOT = 1;

    static final long ROOT = 2;

    /** The object in the last slot of the wide root. It is always reachable but is marked late. */
    static final long DEEP_OBJECT = HeapLimits.ROOTS + 1;

    static final byte[] NULL = {};

    /** The space stores slots in groups of this size, and scans all groups up to the last one that was written. */
    private static final int GROUP = 32;

    private static final int ROOT_GROUPS = 512;

    private static final int BULK_GROUPS = 2_700;

    private GcHeapLayout() {}

    /** Returns the changes that create the initial heap. */
    static List<HeapChange> roots() {
        List<HeapPart> parts = emptyGroups(ROOT_GROUPS);
        parts.set(ROOT_GROUPS - 1, new HeapPart(ROOT_GROUPS * GROUP - 1, referenceTo(DEEP_OBJECT)));
        return List.of(
                new HeapChange.Made(WIDE_ROOT, HeapKind.OBJECT, "Wide", ROOT_GROUPS * GROUP, parts),
                node(ROOT, NULL, NULL),
                node(DEEP_OBJECT, NULL, NULL));
    }

    /** Returns a change that creates an object so large that removing it uses up a whole increment of a collection. */
    static HeapChange bulk(long number) {
        return new HeapChange.Made(number, HeapKind.OBJECT, "Bulk", BULK_GROUPS * GROUP, emptyGroups(BULK_GROUPS));
    }

    private static List<HeapPart> emptyGroups(int groups) {
        return new ArrayList<>(IntStream.rangeClosed(1, groups)
                .mapToObj(group -> new HeapPart(group * GROUP - 1, NULL))
                .toList());
    }

    /** Returns a change that creates an object or array with two slots. */
    static HeapChange node(long number, byte[] first, byte[] second) {
        HeapKind kind = isArray(number) ? HeapKind.ARRAY : HeapKind.OBJECT;
        return new HeapChange.Made(
                number, kind, kind.name(), SLOTS, List.of(new HeapPart(0, first), new HeapPart(1, second)));
    }

    static boolean isArray(long number) {
        return number < 0;
    }

    /** Returns the contents of a slot that references a node. */
    static byte[] referenceTo(long node) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put(isArray(node) ? HeapReference.ARRAY : HeapReference.OBJECT)
                .putLong(node)
                .array();
    }

    /** Returns the contents of a slot with a serialized value that references two objects. */
    static byte[] value(long first, long second) {
        byte[] serialized = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(first)
                .putLong(second)
                .array();
        return HeapReference.value(serialized, new long[] {first, second});
    }

    /**
     * Returns the references that a program finds in a slot. For a value, these come from the serialized data and not
     * from the list of references that is attached for the space.
     */
    static List<Long> references(HeapPart part) {
        if (part.bytes().length == 0) {
            return List.of();
        }
        var slot = ByteBuffer.wrap(part.bytes());
        return slot.get() == HeapReference.VALUE ? List.of(slot.getLong(), slot.getLong()) : List.of(slot.getLong());
    }
}
