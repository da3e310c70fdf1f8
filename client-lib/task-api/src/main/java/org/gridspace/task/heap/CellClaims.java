package org.gridspace.task.heap;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.gridspace.vocabulary.heap.HeapPart;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the claims on a {@link Cell}: per-process amounts that the space removes when the session of the
 * process ends. Each claim is stored in an extra slot after the cell's fields and is bound to the session of its
 * process. The slot contains the random ID of the process and the claimed amount. Stateless.
 */
final class CellClaims {
    private static final int BYTES = 2 * Long.BYTES;

    private CellClaims() {}

    static Map<Long, Long> all(Cell cell) {
        ObjectNode node = cell.node;
        if (node != null) {
            node.heap.lock().lock();
            try {
                if (node.published) {
                    Map<Long, Long> all = new HashMap<>();
                    node.claims.values().forEach(slot -> all.merge(processOf(slot), amount(slot), Long::sum));
                    return all;
                }
            } finally {
                node.heap.lock().unlock();
            }
        }
        return Map.of(cell.process(), cell.localClaim);
    }

    static void set(Cell cell, long amount) {
        long before = cell.localClaim;
        byte[] slot = slot(cell, amount);
        cell.localClaim = amount; // first, so that a thread that shares the cell from now on includes the claim
        ObjectNode node = publishedNode(cell);
        if (node == null) {
            return;
        }
        cell.localClaim = before;
        int slotIndex = slotIndex(node, cell.process());
        node.heap.write(node, new HeapPart(slotIndex, slot, amount != 0), () -> {
            cell.localClaim = amount;
            if (amount == 0) {
                node.claims.remove(slotIndex);
            } else {
                node.claims.put(slotIndex, slot);
            }
        });
    }

    /** Returns the cell's node, or null if the cell is local. Waits for a thread that is sharing the cell. */
    private static @Nullable ObjectNode publishedNode(Cell cell) {
        ObjectNode node = cell.node;
        while (node != null && !node.published) {
            node.heap.publishing().lock();
            try {
                if (cell.node == node) {
                    return node.published ? node : null;
                }
            } finally {
                node.heap.publishing().unlock();
            }
            node = cell.node;
        }
        return node;
    }

    /**
     * Returns the claim with which a new node is created, or null if it has none. A lock can be held before its first
     * task is submitted. Requires the heap lock.
     */
    static @Nullable HeapPart first(ObjectNode node) {
        node.claims.clear();
        long amount = node.object instanceof Cell cell ? cell.localClaim : 0;
        if (amount == 0) {
            return null;
        }
        byte[] slot = slot((Cell) node.object, amount);
        node.claims.put(node.known.length, slot);
        return new HeapPart(node.known.length, slot, true);
    }

    private static byte[] slot(Cell cell, long amount) {
        return amount == 0
                ? SlotCodec.NULL
                : ByteBuffer.allocate(BYTES)
                        .putLong(cell.process())
                        .putLong(amount)
                        .array();
    }

    /** Returns the index of a process's claim slot, or the first free index if it has none. */
    private static int slotIndex(ObjectNode node, long process) {
        node.heap.lock().lock();
        try {
            for (Map.Entry<Integer, byte[]> claim : node.claims.entrySet()) {
                if (processOf(claim.getValue()) == process) {
                    return claim.getKey();
                }
            }
            int free = node.known.length;
            while (node.claims.containsKey(free)) {
                free++;
            }
            return free;
        } finally {
            node.heap.lock().unlock();
        }
    }

    private static long processOf(byte[] slot) {
        return slot.length == BYTES ? ByteBuffer.wrap(slot).getLong() : 0;
    }

    private static long amount(byte[] slot) {
        return slot.length == BYTES ? ByteBuffer.wrap(slot).getLong(Long.BYTES) : 0;
    }
}
