package org.gridspace.server.log;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.StoredHeapCodec;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;

/**
 * Reads the requests for shared objects in the log formats of feature level 2. At that level, these requests do not
 * identify the client process for garbage collection.
 */
final class HeapCommandFormats {
    private static final int MADE = 0;
    private static final int WRITTEN = 1;

    private static final int NOTHING = 0;
    private static final int ENTER = 1;
    private static final int AWAIT = 2;
    private static final int WATCH = 3;
    private static final int END = 4;

    private static final int MIN_CHANGE_BYTES = 10;
    private static final int MIN_SIGNAL_BYTES = 9;
    private static final int MIN_MONITOR_BYTES = 9;

    static final List<LoggedCommandFormat> ALL = List.of(
            LoggedCommandFormat.ofOldRequest(90, (sequence, source) -> new HeapRequest.Sync(sequence, step(source))),
            LoggedCommandFormat.ofOldRequest(
                    91,
                    (sequence, source) -> new HeapRequest.ReadHeap(
                            sequence,
                            new HeapReading(
                                    StoredHeapCodec.id(source),
                                    source.u64(),
                                    source.number(),
                                    source.number(),
                                    source.int32("place")))),
            LoggedCommandFormat.ofOldRequest(
                    92,
                    (sequence, source) -> new HeapRequest.FindHeap(
                            sequence,
                            source.string(HeapLimits.NAME, "name"),
                            StoredHeapCodec.id(source),
                            source.number())));

    private HeapCommandFormats() {}

    private static HeapStep step(ByteSource source) throws MalformedBytesException {
        HeapId heap = StoredHeapCodec.id(source);
        long leaseMillis = source.number();
        long epoch = source.number();
        List<Long> held = StoredHeapCodec.tokens(source);
        List<HeapChange> changes = changes(source);
        List<HeapStep.Signal> signals = signals(source);
        List<HeapStep.Monitor> releases = releases(source);
        HeapStep.Wait then = wait(source.u8(), source);
        return new HeapStep(
                heap, leaseMillis, epoch, held, changes, signals, releases, then, StoredHeapCodec.wanted(source));
    }

    private static List<HeapChange> changes(ByteSource source) throws MalformedBytesException {
        int count = source.count(MIN_CHANGE_BYTES, "changes");
        var changes = new ArrayList<HeapChange>(count);
        for (int i = 0; i < count; i++) {
            int kind = source.u8();
            long node = source.u64();
            if (kind == MADE) {
                changes.add(new HeapChange.Made(
                        node,
                        source.constant(HeapKind.values()),
                        source.string(HeapLimits.TYPE, "type"),
                        source.int32("length"),
                        StoredHeapCodec.parts(source)));
            } else if (kind == WRITTEN) {
                changes.add(new HeapChange.Written(node, StoredHeapCodec.parts(source)));
            } else {
                throw source.malformed("unknown kind of heap change: " + kind);
            }
        }
        return changes;
    }

    private static List<HeapStep.Signal> signals(ByteSource source) throws MalformedBytesException {
        int count = source.count(MIN_SIGNAL_BYTES, "signals");
        var signals = new ArrayList<HeapStep.Signal>(count);
        for (int i = 0; i < count; i++) {
            signals.add(new HeapStep.Signal(source.u64(), source.flag()));
        }
        return signals;
    }

    private static HeapStep.Monitor monitor(ByteSource source) throws MalformedBytesException {
        return new HeapStep.Monitor(source.u64(), source.number());
    }

    private static List<HeapStep.Monitor> releases(ByteSource source) throws MalformedBytesException {
        int count = source.count(MIN_MONITOR_BYTES, "monitors");
        var releases = new ArrayList<HeapStep.Monitor>(count);
        for (int i = 0; i < count; i++) {
            releases.add(monitor(source));
        }
        return releases;
    }

    private static HeapStep.Wait wait(int kind, ByteSource source) throws MalformedBytesException {
        return switch (kind) {
            case NOTHING -> new HeapStep.Nothing();
            case ENTER -> new HeapStep.Enter(source.u64(), source.number());
            case AWAIT -> new HeapStep.Await(monitor(source), source.number());
            case WATCH -> new HeapStep.Watch(source.flag(), StoredHeapCodec.tokens(source), source.number());
            case END -> new HeapStep.End();
            default -> throw source.malformed("unknown kind of heap wait: " + kind);
        };
    }
}
