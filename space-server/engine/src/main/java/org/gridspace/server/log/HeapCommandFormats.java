package org.gridspace.server.log;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.bytes.ByteSink;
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
 * Defines the log formats of requests for shared objects at feature level 2. At that level, these requests do not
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
            LoggedCommandFormat.ofRequest(
                    90,
                    HeapRequest.Sync.class,
                    (request, sink) -> step(request.step(), sink),
                    (sequence, source) -> new HeapRequest.Sync(sequence, step(source))),
            LoggedCommandFormat.ofRequest(
                    91,
                    HeapRequest.ReadHeap.class,
                    (request, sink) -> {
                        HeapReading reading = request.reading();
                        StoredHeapCodec.id(reading.heap(), sink);
                        sink.u64(reading.node());
                        sink.number(reading.version());
                        sink.number(reading.since());
                        sink.number(reading.from());
                    },
                    (sequence, source) -> new HeapRequest.ReadHeap(
                            sequence,
                            new HeapReading(
                                    StoredHeapCodec.id(source),
                                    source.u64(),
                                    source.number(),
                                    source.number(),
                                    source.int32("place")))),
            LoggedCommandFormat.ofRequest(
                    92,
                    HeapRequest.FindHeap.class,
                    (request, sink) -> {
                        sink.string(request.name(), HeapLimits.NAME);
                        StoredHeapCodec.id(request.proposed(), sink);
                        sink.number(request.leaseMillis());
                    },
                    (sequence, source) -> new HeapRequest.FindHeap(
                            sequence,
                            source.string(HeapLimits.NAME, "name"),
                            StoredHeapCodec.id(source),
                            source.number())));

    private HeapCommandFormats() {}

    private static void step(HeapStep step, ByteSink sink) {
        StoredHeapCodec.id(step.heap(), sink);
        sink.number(step.leaseMillis());
        sink.number(step.epoch());
        StoredHeapCodec.tokens(step.held(), sink);
        sink.number(step.changes().size());
        step.changes().forEach(change -> change(change, sink));
        sink.number(step.signals().size());
        for (HeapStep.Signal signal : step.signals()) {
            sink.u64(signal.node());
            sink.flag(signal.all());
        }
        sink.number(step.releases().size());
        step.releases().forEach(monitor -> monitor(monitor, sink));
        wait(step.then(), sink);
        StoredHeapCodec.wanted(step.wanted(), sink);
    }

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

    private static void change(HeapChange change, ByteSink sink) {
        if (change instanceof HeapChange.Made made) {
            sink.u8(MADE);
            sink.u64(made.node());
            sink.constant(made.kind());
            sink.string(made.type(), HeapLimits.TYPE);
            sink.number(made.length());
        } else {
            sink.u8(WRITTEN);
            sink.u64(change.node());
        }
        StoredHeapCodec.parts(change.parts(), sink);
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

    private static void monitor(HeapStep.Monitor monitor, ByteSink sink) {
        sink.u64(monitor.node());
        sink.number(monitor.token());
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

    private static void wait(HeapStep.Wait wait, ByteSink sink) {
        if (wait instanceof HeapStep.Enter enter) {
            sink.u8(ENTER);
            sink.u64(enter.node());
            sink.number(enter.timeoutMillis());
        } else if (wait instanceof HeapStep.Await await) {
            sink.u8(AWAIT);
            monitor(await.monitor(), sink);
            sink.number(await.timeoutMillis());
        } else if (wait instanceof HeapStep.Watch watch) {
            sink.u8(WATCH);
            sink.flag(watch.changes());
            StoredHeapCodec.tokens(watch.known(), sink);
            sink.number(watch.timeoutMillis());
        } else if (wait instanceof HeapStep.End) {
            sink.u8(END);
        } else {
            sink.u8(NOTHING);
        }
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
