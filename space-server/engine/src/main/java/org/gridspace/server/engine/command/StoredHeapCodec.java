package org.gridspace.server.engine.command;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapStep;

/**
 * Encodes the shared-object data that occurs in both logged commands and snapshots. The rules of
 * {@link StoredValueCodec} apply.
 */
public final class StoredHeapCodec {
    private static final int MIN_PART_BYTES = 3;
    private static final int MIN_WANTED_BYTES = 9;

    private StoredHeapCodec() {}

    /** Writes a heap ID. */
    public static void id(HeapId heap, ByteSink sink) {
        sink.u64(heap.high());
        sink.u64(heap.low());
    }

    /** Reads a heap ID. */
    public static HeapId id(ByteSource source) throws MalformedBytesException {
        return new HeapId(source.u64(), source.u64());
    }

    /** Reads the contents of parts of a node. */
    public static List<HeapPart> parts(ByteSource source) throws MalformedBytesException {
        int count = source.count(MIN_PART_BYTES, "parts");
        var parts = new ArrayList<HeapPart>(count);
        for (int i = 0; i < count; i++) {
            int at = source.int32("place");
            boolean bound = source.flag();
            parts.add(new HeapPart(at, source.bytes(HeapLimits.SLOT, "part"), bound));
        }
        return parts;
    }

    /** Writes a list of fencing tokens. */
    public static void tokens(List<Long> tokens, ByteSink sink) {
        sink.number(tokens.size());
        tokens.forEach(sink::number);
    }

    /** Reads a list of fencing tokens. */
    public static List<Long> tokens(ByteSource source) throws MalformedBytesException {
        int count = source.count(1, "tokens");
        var tokens = new ArrayList<Long>(count);
        for (int i = 0; i < count; i++) {
            tokens.add(source.number());
        }
        return tokens;
    }

    /** Writes a list of requested nodes. */
    public static void wanted(List<HeapStep.Wanted> wanted, ByteSink sink) {
        sink.number(wanted.size());
        for (HeapStep.Wanted each : wanted) {
            sink.u64(each.node());
            sink.number(each.version());
        }
    }

    /** Reads a list of requested nodes. */
    public static List<HeapStep.Wanted> wanted(ByteSource source) throws MalformedBytesException {
        int count = source.count(MIN_WANTED_BYTES, "nodes");
        var wanted = new ArrayList<HeapStep.Wanted>(count);
        for (int i = 0; i < count; i++) {
            wanted.add(new HeapStep.Wanted(source.u64(), source.number()));
        }
        return wanted;
    }
}
