package org.gridspace.task.heap;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the claims on a {@link Cell}: per-process amounts that the space removes when the session of the
 * process ends. Each claim is stored in an extra slot after the cell's fields and is bound to the session of its
 * process. The slot contains the random ID of the process and the claimed amount.
 *
 * <p>Other processes read claims only under the cell's monitor. While this process caches the monitor, it therefore defers
 * its writes, so that an uncontended lock needs no request. Stateless.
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
                    if (isDeferred(cell, cell.monitor().token())) {
                        all.put(cell.process(), cell.localClaim);
                    }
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
        cell.localClaim = amount; // first, so that a thread that shares the cell from now on includes the claim
        ObjectNode node = publishedNode(cell);
        if (node == null) {
            return;
        }
        if (cell.isMine() && node.heap.watcher().canCacheMonitors()) {
            cell.deferredUnder = cell.monitor().token();
            return;
        }
        cell.localClaim = before;
        write(cell, node, amount, node.heap.state().held(List.of()));
    }

    /** Returns whether the space lacks the object's claim, because this process has kept the monitor since it changed. */
    static boolean isDeferred(HeapObject object, long token) {
        return token != 0 && object instanceof Cell cell && cell.deferredUnder == token;
    }

    /** Returns whether a local thread holds a lock or permit that no other process knows of. */
    static boolean isHeldSilently(HeapObject object, long token) {
        return isDeferred(object, token) && ((Cell) object).localClaim != 0;
    }

    /** Writes a deferred claim, before the monitor with the given token is returned. */
    static void flush(HeapObject object, long token) {
        ObjectNode node = object.node;
        if (node != null && object instanceof Cell cell && isDeferred(cell, token)) {
            write(cell, node, cell.localClaim, List.of(token));
        }
    }

    /**
     * Returns an object's monitor to the space, after any deferred claim. If that claim cannot be written, its lock or permit
     * is lost, which the holder finds out on release.
     *
     * @param publishes whether to publish the changes that threads have made outside monitors
     */
    static void returnMonitor(ObjectNode node, long token, boolean publishes) {
        var back = new HeapStep.Monitor(node.number, token);
        try {
            flush(node.object, token);
        } catch (HeapFailure e) {
            node.heap.giveBack(back);
            return;
        }
        if (publishes) {
            node.heap.watcher().returnMonitors(List.of(back));
        } else {
            node.heap.giveBack(back);
        }
    }

    private static void write(Cell cell, ObjectNode node, long amount, List<Long> held) {
        byte[] slot = slot(cell, amount);
        int slotIndex = slotIndex(node, cell.process());
        if (amount == 0 && slotIndex < 0) {
            cell.localClaim = 0;
            cell.deferredUnder = 0;
            return;
        }
        int at = Math.abs(slotIndex);
        node.heap.write(node, new HeapPart(at, slot, amount != 0), held, () -> {
            cell.localClaim = amount;
            cell.deferredUnder = 0;
            if (amount == 0) {
                node.claims.remove(at);
            } else {
                node.claims.put(at, slot);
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

    /** Returns the index of a process's claim slot, or the first free index, negated, if it has none. */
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
            return -free;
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
