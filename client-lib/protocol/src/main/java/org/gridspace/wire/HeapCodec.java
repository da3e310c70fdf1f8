package org.gridspace.wire;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapGcAction;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;

/** Encodes and decodes requests for shared objects. Stateless. */
final class HeapCodec {
    private static final int MIN_CHANGE_BYTES = 10;
    private static final int SIGNAL_BYTES = 9;
    private static final int MIN_MONITOR_BYTES = 9;
    private static final int MADE = 0;
    private static final int WRITTEN = 1;

    private HeapCodec() {}

    /** Reads the body of a heap or chunk request whose opcode and sequence number have already been read. */
    static Request read(int opcode, long sequence, WireReader in) throws WireFormatException {
        return switch (opcode) {
            case Opcode.SYNC -> new HeapRequest.Sync(sequence, readStep(false, in));
            case Opcode.HOLDER_SYNC -> new HeapRequest.Sync(sequence, readStep(true, in));
            case Opcode.READ_HEAP ->
                new HeapRequest.ReadHeap(
                        sequence, new HeapReading(readHeap(in), in.u64(), in.number(), in.number(), readPosition(in)));
            case Opcode.FIND_HEAP ->
                new HeapRequest.FindHeap(sequence, in.string(HeapLimits.NAME, "heap name"), readHeap(in), in.number());
            case Opcode.RENEW_HEAP -> new HeapRequest.RenewHeap(sequence, readHeap(in), in.number());
            default -> ChunkCodec.read(opcode, sequence, in);
        };
    }

    static void write(HeapId heap, WireWriter out) {
        out.u64(heap.high());
        out.u64(heap.low());
    }

    static HeapId readHeap(WireReader in) throws WireFormatException {
        return new HeapId(in.u64(), in.u64());
    }

    static void write(HeapReading reading, WireWriter out) {
        write(reading.heap(), out);
        out.u64(reading.node());
        out.number(reading.version());
        out.number(reading.since());
        out.number(reading.from());
    }

    static int readPosition(WireReader in) throws WireFormatException {
        return in.number(Integer.MAX_VALUE, "position in a node");
    }

    static void write(HeapStep step, WireWriter out) {
        write(step.heap(), out);
        out.number(step.leaseMillis());
        out.number(step.epoch());
        writeTokens(step.held(), out);
        out.number(step.changes().size());
        step.changes().forEach(change -> write(change, out));
        out.number(step.signals().size());
        for (HeapStep.Signal signal : step.signals()) {
            out.u64(signal.node());
            out.flag(signal.all());
        }
        writeMonitors(step.releases(), out);
        write(step.then(), out);
        out.number(step.wanted().size());
        for (HeapStep.Wanted wanted : step.wanted()) {
            out.u64(wanted.node());
            out.number(wanted.version());
        }
        if (step.holder() != 0) {
            out.number(step.holder());
        }
    }

    private static HeapStep readStep(boolean hasHolder, WireReader in) throws WireFormatException {
        return new HeapStep(
                readHeap(in),
                in.number(),
                in.number(),
                readTokens(HeapLimits.HELD, in),
                readChanges(in),
                readSignals(in),
                readMonitors(in),
                readWait(hasHolder, in),
                readWanted(in),
                hasHolder ? readHolder(in) : 0);
    }

    private static long readHolder(WireReader in) throws WireFormatException {
        long holder = in.number();
        if (holder == 0) {
            throw new WireFormatException(
                    "malformed request for shared objects: the ID of the process that holds them is 0");
        }
        return holder;
    }

    private static void writeTokens(List<Long> tokens, WireWriter out) {
        out.number(tokens.size());
        tokens.forEach(out::number);
    }

    private static List<Long> readTokens(int most, WireReader in) throws WireFormatException {
        int count = in.count(most, 1, "monitor tokens");
        var tokens = new ArrayList<Long>(count);
        for (int i = 0; i < count; i++) {
            tokens.add(in.number());
        }
        return tokens;
    }

    static void writeMonitors(List<HeapStep.Monitor> monitors, WireWriter out) {
        out.number(monitors.size());
        for (HeapStep.Monitor monitor : monitors) {
            out.u64(monitor.node());
            out.number(monitor.token());
        }
    }

    static List<HeapStep.Monitor> readMonitors(WireReader in) throws WireFormatException {
        int count = in.count(HeapLimits.ITEMS, MIN_MONITOR_BYTES, "monitors");
        var monitors = new ArrayList<HeapStep.Monitor>(count);
        for (int i = 0; i < count; i++) {
            monitors.add(new HeapStep.Monitor(in.u64(), in.number()));
        }
        return monitors;
    }

    private static void write(HeapChange change, WireWriter out) {
        if (change instanceof HeapChange.Made made) {
            out.u8(MADE);
            out.u64(made.node());
            HeapPartCodec.writeShape(made.kind(), made.type(), made.length(), out);
        } else {
            out.u8(WRITTEN);
            out.u64(change.node());
        }
        HeapPartCodec.write(change.parts(), out);
    }

    private static List<HeapChange> readChanges(WireReader in) throws WireFormatException {
        int count = in.count(HeapLimits.ITEMS, MIN_CHANGE_BYTES, "changed nodes");
        var changes = new ArrayList<HeapChange>(count);
        var parts = new HeapPartCodec(in);
        for (int i = 0; i < count; i++) {
            int kind = in.u8();
            long node = in.u64();
            changes.add(
                    switch (kind) {
                        case MADE ->
                            new HeapChange.Made(
                                    node, parts.readKind(), parts.readType(), parts.readLength(), parts.read());
                        case WRITTEN -> new HeapChange.Written(node, parts.read());
                        default ->
                            throw new WireFormatException(
                                    "malformed request for shared objects: unknown change kind " + kind);
                    });
        }
        return changes;
    }

    private static List<HeapStep.Signal> readSignals(WireReader in) throws WireFormatException {
        int count = in.count(HeapLimits.ITEMS, SIGNAL_BYTES, "signals");
        var signals = new ArrayList<HeapStep.Signal>(count);
        for (int i = 0; i < count; i++) {
            signals.add(new HeapStep.Signal(in.u64(), in.flag()));
        }
        return signals;
    }

    private static List<HeapStep.Wanted> readWanted(WireReader in) throws WireFormatException {
        int count = in.count(HeapLimits.ITEMS, MIN_MONITOR_BYTES, "requested nodes");
        var wanted = new ArrayList<HeapStep.Wanted>(count);
        for (int i = 0; i < count; i++) {
            wanted.add(new HeapStep.Wanted(in.u64(), in.number()));
        }
        return wanted;
    }

    private static void write(HeapStep.Wait then, WireWriter out) {
        if (then instanceof HeapStep.Nothing) {
            out.u8(0);
        } else if (then instanceof HeapStep.Enter enter) {
            out.u8(1);
            out.u64(enter.node());
            out.number(enter.timeoutMillis());
        } else if (then instanceof HeapStep.Await await) {
            out.u8(2);
            out.u64(await.monitor().node());
            out.number(await.monitor().token());
            out.number(await.timeoutMillis());
        } else if (then instanceof HeapStep.Watch watch) {
            out.u8(3);
            out.flag(watch.changes());
            writeTokens(watch.known(), out);
            out.number(watch.timeoutMillis());
        } else if (then instanceof HeapStep.End) {
            out.u8(4);
        } else if (then instanceof HeapGcAction custody) {
            HeapGcCodec.write(custody, out);
        }
    }

    private static HeapStep.Wait readWait(boolean hasHolder, WireReader in) throws WireFormatException {
        int kind = in.u8();
        return switch (kind) {
            case 0 -> new HeapStep.Nothing();
            case 1 -> new HeapStep.Enter(in.u64(), in.number());
            case 2 -> new HeapStep.Await(new HeapStep.Monitor(in.u64(), in.number()), in.number());
            case 3 -> new HeapStep.Watch(in.flag(), readTokens(HeapLimits.ITEMS, in), in.number());
            case 4 -> new HeapStep.End();
            default -> {
                if (!hasHolder) {
                    throw new WireFormatException("malformed request for shared objects: unknown wait kind " + kind);
                }
                yield HeapGcCodec.read(kind, in);
            }
        };
    }
}
