package org.gridspace.server.engine.heap;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.vocabulary.heap.HeapPart;

/**
 * Collects the contents of a heap node for one reply, up to a size limit. Each {@link NodeChunk} that is scanned counts
 * toward the limit, even if the chunk is unchanged.
 */
public final class NodeReadBuffer {
    private static final int PART_OVERHEAD_BYTES = 8;
    private static final int CHUNK_SCAN_COST = 64;

    private final long since;
    private final long maxBytes;
    private final List<HeapPart> parts = new ArrayList<>();
    private long used;

    /**
     * Creates an empty buffer.
     *
     * @param since the heap version after which changes are collected, or 0 to collect all non-empty content
     * @param maxBytes the size limit in bytes, which only the first part may exceed
     */
    public NodeReadBuffer(long since, long maxBytes) {
        this.since = since;
        this.maxBytes = maxBytes;
    }

    long since() {
        return since;
    }

    /** Charges the cost of scanning another chunk. Returns false if the limit has been reached. */
    boolean tryScanChunk() {
        if (used >= maxBytes) {
            return false;
        }
        used += CHUNK_SCAN_COST;
        return true;
    }

    /** Adds a part. Returns false if it does not fit. */
    boolean add(HeapPart part) {
        long more = PART_OVERHEAD_BYTES + part.bytes().length;
        if (!parts.isEmpty() && used + more > maxBytes) {
            return false;
        }
        used += more;
        parts.add(part);
        return true;
    }

    /** Returns the number of bytes counted toward the limit. */
    public long used() {
        return used;
    }

    /** Returns whether the limit is exceeded, which a large first part can cause. */
    public boolean isTooLarge() {
        return used > maxBytes;
    }

    /** Returns the collected parts. */
    public List<HeapPart> parts() {
        return parts;
    }
}
