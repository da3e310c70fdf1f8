package org.gridspace.server.engine.heap;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.stream.Stream;
import org.gridspace.vocabulary.heap.HeapReference;

/**
 * Recognizes the heaps of named shared objects, maps, queues and atomic values, and whether they are empty. The last three are
 * built of the client's class {@code Cell}, which has a value and a number. Nothing is deserialized. Stateless.
 */
public final class NamedContents {
    private static final long ROOT = 1;
    private static final int VALUE = 0;
    private static final int NUMBER = 1;

    /** The bits of a queue's number that count its elements. */
    private static final long QUEUE_SIZE = Integer.MAX_VALUE;

    private NamedContents() {}

    /** Returns whether a heap's name is that of a shared object, a map, a queue or an atomic value. */
    public static boolean isContainer(String name) {
        return Stream.of("share:", "map:", "queue:", "atomicLong:", "atomicReference:")
                .anyMatch(name::startsWith);
    }

    /** Returns whether a heap is that of a shared object, of a map or queue with elements, or of an atomic value that is neither 0 nor null. */
    public static boolean holdsSomething(String name, HeapNodeTable nodes) {
        HeapNode root = nodes.get(ROOT);
        if (root == null || !isContainer(name)) {
            return false;
        } else if (name.startsWith("share:")) {
            return true; // only the program's supplier knows the initial state
        } else if (name.startsWith("map:")) {
            return hasMappings(root, nodes);
        }
        return name.startsWith("queue:")
                ? (number(root) & QUEUE_SIZE) != 0
                : number(root) != 0 || root.slot(VALUE).length > 0;
    }

    /** Searches a map's trie, whose inner cells have a number. Those of earlier releases have none, and so count as mappings. */
    private static boolean hasMappings(HeapNode root, HeapNodeTable nodes) {
        var open = new ArrayDeque<HeapNode>();
        open.add(root);
        for (int visited = 0; !open.isEmpty(); visited++) {
            HeapNode cell = open.remove();
            byte[] value = cell.slot(VALUE);
            if (value.length > 0 && number(cell) == 0) {
                return true;
            }
            int unseen = nodes.size() - visited - 1; // only a forged trie refers to more cells
            boolean isTrie = HeapReference.allReferencesMatch(value, part -> {
                HeapNode child = nodes.get(part);
                return child != null && open.size() < unseen && open.add(child);
            });
            if (!isTrie) {
                return true;
            }
        }
        return false;
    }

    /** Reads a cell's number, which follows the tag of its slot. */
    private static long number(HeapNode cell) {
        byte[] slot = cell.slot(NUMBER);
        return slot.length < Long.BYTES ? 0 : ByteBuffer.wrap(slot).getLong(slot.length - Long.BYTES);
    }
}
