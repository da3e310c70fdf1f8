package org.gridspace.wire;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapPart;

/**
 * Encodes and decodes the contents of shared objects and arrays within one message. A small field value needs much more
 * memory once decoded than in the message, so the total decoded size is limited. Confined to one thread.
 */
final class HeapPartCodec {
    private static final HeapKind[] KINDS = HeapKind.values();
    private static final int MIN_PART_BYTES = 3;

    private final WireReader in;
    private long remainingBytes = HeapLimits.STEP_BYTES;

    /** Creates a decoder for the nodes that follow in the input. */
    HeapPartCodec(WireReader in) {
        this.in = in;
    }

    static void writeShape(HeapKind kind, String type, int length, WireWriter out) {
        out.constant(kind);
        out.string(type);
        out.number(length);
    }

    HeapKind readKind() throws WireFormatException {
        return in.constant(KINDS);
    }

    String readType() throws WireFormatException {
        return in.string(HeapLimits.TYPE, "node type");
    }

    int readLength() throws WireFormatException {
        return in.number(Integer.MAX_VALUE, "node length");
    }

    static void write(List<HeapPart> parts, WireWriter out) {
        out.number(parts.size());
        for (HeapPart part : parts) {
            out.number(part.at());
            out.flag(part.bound());
            out.bytes(part.bytes());
        }
    }

    List<HeapPart> read() throws WireFormatException {
        int count = in.count((int) (remainingBytes / HeapLimits.SLOT_BYTES), MIN_PART_BYTES, "node parts");
        remainingBytes -= (long) count * HeapLimits.SLOT_BYTES;
        var parts = new ArrayList<HeapPart>(count);
        for (int i = 0; i < count; i++) {
            int at = HeapCodec.readPosition(in);
            boolean bound = in.flag();
            byte[] bytes = in.bytes((int) remainingBytes, "size of node contents");
            remainingBytes -= bytes.length;
            parts.add(new HeapPart(at, bytes, bound));
        }
        return parts;
    }
}
