package org.gridspace.task.heap;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.gridspace.vocabulary.heap.HeapPart;

/**
 * Reads and writes the claims on a {@link Cell}: per-process amounts that the space removes when the session of the
 * process ends. Each claim is stored in an extra slot after the cell's fields and is bound to the session of its
 * process. The slot contains the random ID of the process and the claimed amount. Stateless.
 */
final class CellClaims {
    private static final int BYTES = 2 * Long.BYTES;

    private CellClaims() {}

    static long sum(Cell cell) {
        ObjectNode node = node(cell);
        node.heap.lock().lock();
        try {
            return node.claims.values().stream().mapToLong(CellClaims::amount).sum();
        } finally {
            node.heap.lock().unlock();
        }
    }

    static long own(Cell cell) {
        ObjectNode node = node(cell);
        node.heap.lock().lock();
        try {
            return node.claims.values().stream()
                    .filter(slot -> processOf(slot) == node.heap.process())
                    .mapToLong(CellClaims::amount)
                    .sum();
        } finally {
            node.heap.lock().unlock();
        }
    }

    static Map<Long, Long> all(Cell cell) {
        ObjectNode node = node(cell);
        Map<Long, Long> all = new HashMap<>();
        node.heap.lock().lock();
        try {
            node.claims.values().forEach(slot -> all.merge(processOf(slot), amount(slot), Long::sum));
        } finally {
            node.heap.lock().unlock();
        }
        return all;
    }

    static void set(Cell cell, long amount) {
        ObjectNode node = node(cell);
        int slotIndex;
        byte[] slot = amount == 0
                ? SlotCodec.NULL
                : ByteBuffer.allocate(BYTES)
                        .putLong(node.heap.process())
                        .putLong(amount)
                        .array();
        node.heap.lock().lock();
        try {
            slotIndex = slotIndex(node);
        } finally {
            node.heap.lock().unlock();
        }
        node.heap.write(node, new HeapPart(slotIndex, slot, amount != 0), () -> {
            if (amount == 0) {
                node.claims.remove(slotIndex);
            } else {
                node.claims.put(slotIndex, slot);
            }
        });
    }

    /** Returns the index of this process's claim slot, or the first free index if it has none. */
    private static int slotIndex(ObjectNode node) {
        for (Map.Entry<Integer, byte[]> claim : node.claims.entrySet()) {
            if (processOf(claim.getValue()) == node.heap.process()) {
                return claim.getKey();
            }
        }
        int free = node.known.length;
        while (node.claims.containsKey(free)) {
            free++;
        }
        return free;
    }

    private static long processOf(byte[] slot) {
        return slot.length == BYTES ? ByteBuffer.wrap(slot).getLong() : 0;
    }

    private static long amount(byte[] slot) {
        return slot.length == BYTES ? ByteBuffer.wrap(slot).getLong(Long.BYTES) : 0;
    }

    static ObjectNode node(Cell cell) {
        ObjectNode node = cell.node;
        if (node == null) {
            throw new IllegalStateException(
                    "internal error: a grid lock or semaphore is acquired before it has been stored in the space");
        }
        return node;
    }
}
