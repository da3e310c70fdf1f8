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
 * The nodes of the holders' heap. Objects have positive numbers, arrays negative ones. A collection would be through with so few of them in one go, so there are nodes of many empty slots, which
 * make it pause while it marks and while it sweeps. Static functions.
 */
final class HolderShape {
    static final int SLOTS = 2;

    static final long WIDE_ROOT = 1;

    static final long ROOT = 2;

    /** What the wide root's last slot refers to: it's always there, and is found late. */
    static final long SHELF = HeapLimits.ROOTS + 1;

    static final byte[] NULL = {};

    /** The space keeps slots in groups of so many, and looks at all up to the last that was written. */
    private static final int GROUP = 32;

    private static final int ROOT_GROUPS = 512;

    private static final int BULK_GROUPS = 2_700;

    private HolderShape() {}

    /** What the heap begins with. */
    static List<HeapChange> roots() {
        List<HeapPart> parts = emptyGroups(ROOT_GROUPS);
        parts.set(ROOT_GROUPS - 1, new HeapPart(ROOT_GROUPS * GROUP - 1, to(SHELF)));
        return List.of(
                new HeapChange.Made(WIDE_ROOT, HeapKind.OBJECT, "Wide", ROOT_GROUPS * GROUP, parts),
                node(ROOT, NULL, NULL),
                node(SHELF, NULL, NULL));
    }

    /** An object whose removal is all that a collection does in one go. */
    static HeapChange bulk(long number) {
        return new HeapChange.Made(number, HeapKind.OBJECT, "Bulk", BULK_GROUPS * GROUP, emptyGroups(BULK_GROUPS));
    }

    private static List<HeapPart> emptyGroups(int groups) {
        return new ArrayList<>(IntStream.rangeClosed(1, groups)
                .mapToObj(group -> new HeapPart(group * GROUP - 1, NULL))
                .toList());
    }

    /** A new object or array. */
    static HeapChange node(long number, byte[] first, byte[] second) {
        HeapKind kind = isArray(number) ? HeapKind.ARRAY : HeapKind.OBJECT;
        return new HeapChange.Made(
                number, kind, kind.name(), SLOTS, List.of(new HeapPart(0, first), new HeapPart(1, second)));
    }

    static boolean isArray(long number) {
        return number < 0;
    }

    /** A slot that refers to a node. */
    static byte[] to(long node) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put(isArray(node) ? HeapReference.MARK : HeapReference.OBJECT)
                .putLong(node)
                .array();
    }

    /** A slot with a value in which there are two objects. */
    static byte[] value(long first, long second) {
        byte[] serialized = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(first)
                .putLong(second)
                .array();
        return HeapReference.value(serialized, new long[] {first, second});
    }

    /** What a program finds in a slot: of a value it reads what was serialized, and not the numbers that are there for the space. */
    static List<Long> references(HeapPart part) {
        if (part.bytes().length == 0) {
            return List.of();
        }
        var slot = ByteBuffer.wrap(part.bytes());
        return slot.get() == HeapReference.VALUE ? List.of(slot.getLong(), slot.getLong()) : List.of(slot.getLong());
    }
}
