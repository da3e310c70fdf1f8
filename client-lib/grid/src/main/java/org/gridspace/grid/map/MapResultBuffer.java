package org.gridspace.grid.map;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import org.gridspace.grid.result.MapBatchResult;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the results and failures of a {@code map} call until the program reads them, and restores their input order.
 * Confined to one thread.
 */
public final class MapResultBuffer {
    private final boolean isOrdered;
    private final Queue<Held> held;
    private long nextIndex;
    private long bytes;

    private record Held(MapBatchResult.Part part, long bytes) {}

    public MapResultBuffer(boolean isOrdered) {
        this.isOrdered = isOrdered;
        this.held = isOrdered
                ? new PriorityQueue<>(Comparator.comparingLong(each -> each.part.index()))
                : new ArrayDeque<>();
    }

    public void add(MapBatchResult.Part part, long partBytes) {
        held.add(new Held(part, partBytes));
        bytes += partBytes;
    }

    /** Returns whether {@link #poll} would return a part. */
    public boolean hasNext() {
        Held first = held.peek();
        return first != null && (!isOrdered || first.part.index() == nextIndex);
    }

    /** Removes and returns the next part, or returns null if it has not arrived. */
    public MapBatchResult.@Nullable Part poll() {
        if (!hasNext()) {
            return null;
        }
        Held first = held.remove();
        nextIndex += first.part.count();
        bytes -= first.bytes;
        return first.part;
    }

    public int size() {
        return held.size();
    }

    /** Returns the serialized size of the held parts. */
    public long bytes() {
        return bytes;
    }
}
