package org.gridspace.wire;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.vocabulary.heap.HeapGcAction;
import org.gridspace.vocabulary.heap.HeapLimits;

/**
 * Encodes and decodes the garbage collection messages in requests to a heap of shared objects. In an atomic heap
 * operation (a step), such a message is the final action, in place of waiting for a monitor or an update. Stateless.
 */
final class HeapGcCodec {
    private static final int HAS = 5;
    private static final int PIN = 6;
    private static final int COLLECT = 7;

    private HeapGcCodec() {}

    static void write(HeapGcAction custody, WireWriter out) {
        if (custody instanceof HeapGcAction.Has has) {
            out.u8(HAS);
            out.number(has.round());
            writeNodes(has.nodes(), out);
            out.flag(has.isLast());
        } else if (custody instanceof HeapGcAction.Pin pin) {
            out.u8(PIN);
            out.constant(pin.how());
            writeNodes(pin.nodes(), out);
        } else if (custody instanceof HeapGcAction.Collect collect) {
            out.u8(COLLECT);
            out.number(collect.after());
        }
    }

    /** Reads a message whose first byte, {@code kind}, has already been read. */
    static HeapGcAction read(int kind, WireReader in) throws WireFormatException {
        return switch (kind) {
            case HAS -> new HeapGcAction.Has(in.number(), readNodes(in), in.flag());
            case PIN -> new HeapGcAction.Pin(in.constant(HeapGcAction.Pinning.values()), readNodes(in));
            case COLLECT -> new HeapGcAction.Collect(in.number());

            default -> throw new WireFormatException("malformed request for shared objects: unknown wait kind " + kind);
        };
    }

    private static void writeNodes(List<Long> nodes, WireWriter out) {
        out.number(nodes.size());
        nodes.forEach(out::u64);
    }

    private static List<Long> readNodes(WireReader in) throws WireFormatException {
        int count = in.count(HeapLimits.ITEMS, Long.BYTES, "retained nodes");
        var nodes = new ArrayList<Long>(count);
        for (int i = 0; i < count; i++) {
            nodes.add(in.u64());
        }
        return nodes;
    }
}
