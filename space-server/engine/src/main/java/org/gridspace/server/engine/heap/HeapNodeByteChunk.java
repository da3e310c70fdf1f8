package org.gridspace.server.engine.heap;

import java.util.Arrays;
import org.gridspace.vocabulary.heap.HeapPart;

/**
 * Stores a segment of the raw bytes of a block node, which is a node of a shared heap that contains only bytes. Bytes
 * after the last one ever written are not stored and read as zero.
 */
final class HeapNodeByteChunk extends NodeChunk {
    /** Maximum number of bytes in a chunk. */
    static final int BYTES = 16 << 10;

    static final int MIN_BYTES = 64;
    static final int OVERHEAD = 64;

    private byte[] bytes;

    HeapNodeByteChunk(long stamp, long version, byte[] bytes) {
        super(stamp, version);
        this.bytes = bytes;
    }

    @Override
    NodeChunk copy(long now) {
        return new HeapNodeByteChunk(now, version(), bytes.clone());
    }

    @Override
    long weight() {
        return bytes.length + OVERHEAD;
    }

    @Override
    long structuralSize() {
        return weight();
    }

    /** Returns the structural size of a chunk that uses the given number of bytes. */
    static long structuralSize(int length) {
        return Math.max(MIN_BYTES, roundUp(length)) + OVERHEAD;
    }

    @Override
    byte[] write(HeapPart part, int start, long by) {
        int from = Math.max(part.at(), start);
        int to = (int) Math.min((long) part.at() + part.bytes().length, (long) start + BYTES);
        if (to - start > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(MIN_BYTES, roundUp(to - start)));
        }
        System.arraycopy(part.bytes(), from - part.at(), bytes, from - start, to - from);
        changed(by);
        return HeapNodeSlotChunk.EMPTY;
    }

    @Override
    int gather(int start, int from, int end, NodeReadBuffer to) {
        int length = Math.min(bytes.length, end - start);
        int first = from - start;
        if (version() <= to.since() || first >= length) {
            return end;
        }
        byte[] content = bytes;
        if (first == 0 && length == bytes.length) {
            share();
        } else {
            content = Arrays.copyOfRange(bytes, first, length);
        }
        return to.add(new HeapPart(from, content)) ? end : from;
    }

    byte[] bytes() {
        return bytes;
    }
}
