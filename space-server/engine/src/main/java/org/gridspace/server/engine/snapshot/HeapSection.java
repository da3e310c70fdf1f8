package org.gridspace.server.engine.snapshot;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.gridspace.server.bytes.BlockWriter;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.engine.command.StoredHeapCodec;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.server.engine.heap.HeapGarbageCollector;
import org.gridspace.server.engine.heap.HeapNode;
import org.gridspace.server.engine.heap.HeapNodeTable;
import org.gridspace.server.engine.heap.ReferenceHolder;
import org.gridspace.server.engine.session.BlockedLockRequest;
import org.gridspace.server.engine.session.HeapState;
import org.gridspace.server.engine.session.HeapWaitParameters;
import org.gridspace.server.engine.session.LockOwnership;
import org.gridspace.server.engine.session.NamedLock;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.vocabulary.heap.HeapLimits;

/**
 * Snapshot section for the heaps of shared objects, in ascending order of heap number. Each heap is followed by its
 * nodes and their contents (in order of last change), its owned monitors (by fencing token) and its blocked requests
 * (in queue order). {@link HeapSectionReader} reads this section.
 */
final class HeapSection implements SnapshotSection {
    private final boolean hasCollectors;
    private final long lastNumber;
    private final long lastToken;
    private final List<CapturedHeap> heaps = new ArrayList<>();

    /** A heap together with a copy of its mutable state. */
    private record CapturedHeap(
            HeapState heap,
            long leaseMillis,
            long expiresAtMillis,
            long epoch,
            long writer,
            long othersEpoch,
            long lastObject,
            HeapGarbageCollector.State collector,
            List<ReferenceHolder> holders,
            HeapNodeTable.Snapshot nodes,
            List<CapturedOwnership> holds,
            List<CapturedWait> waits) {}

    private record CapturedOwnership(long node, long token, long session) {}

    private record CapturedWait(
            BlockedLockRequest of,
            HeapWaitParameters demand,
            int sort,
            long order,
            long deadlineMillis,
            long attachment) {}

    HeapSection(SpaceState state) {
        hasCollectors = state.context().level() >= GarbageCollectorCodec.SINCE_VERSION;
        lastNumber = state.heaps().lastNumber();
        lastToken = state.heaps().tokens().last();
        for (HeapState heap : state.heaps().all()) {
            heaps.add(new CapturedHeap(
                    heap,
                    heap.leaseMillis(),
                    heap.expiresAtMillis(),
                    heap.epoch(),
                    heap.writer(),
                    heap.othersEpoch(),
                    heap.nodes().lastObject(),
                    heap.collector().state(),
                    heap.collector().holders().all(),
                    heap.nodes().snapshot(),
                    holds(heap),
                    waits(heap)));
        }
    }

    private static List<CapturedOwnership> holds(HeapState heap) {
        var holds = new ArrayList<CapturedOwnership>();
        for (NamedLock monitor : heap.monitors().all()) {
            LockOwnership hold = monitor.holder();
            SessionState session = hold == null ? null : hold.session();
            if (hold != null && session != null) {
                holds.add(new CapturedOwnership(HeapState.nodeOf(monitor), hold.token(), session.number()));
            }
        }
        return holds;
    }

    private static List<CapturedWait> waits(HeapState heap) {
        var waits = new ArrayList<CapturedWait>();
        for (BlockedLockRequest wait : heap.waits().values()) {
            HeapWaitParameters demand = wait.demand();
            if (demand != null) {
                waits.add(new CapturedWait(
                        wait, demand, sort(wait, demand), wait.order(), wait.deadlineMillis(), wait.attachment()));
            }
        }
        return waits;
    }

    private static int sort(BlockedLockRequest wait, HeapWaitParameters demand) {
        if (demand.watch() != null) {
            return HeapSectionReader.WATCHES;
        } else if (wait.condition() == null) {
            return HeapSectionReader.ENTERS;
        } else if (wait.isAwaitingSignal()) {
            return HeapSectionReader.AWAITS_SIGNAL;
        }
        return wait.isSignalled() ? HeapSectionReader.SIGNALLED : HeapSectionReader.UNSIGNALLED;
    }

    @Override
    public void write(BlockWriter out) throws IOException {
        out.begin(Kinds.HEAPS);
        if (lastNumber == 0 && lastToken == 0) {
            return;
        }
        out.sink().u8(HeapSectionReader.LAST);
        out.sink().number(lastNumber);
        out.sink().number(lastToken);
        out.endItem();
        for (CapturedHeap kept : heaps) {
            write(kept, out);
        }
    }

    private void write(CapturedHeap kept, BlockWriter out) throws IOException {
        ByteSink sink = out.sink();
        sink.u8(HeapSectionReader.HEAP);
        sink.number(kept.heap().number());
        StoredHeapCodec.id(kept.heap().id(), sink);
        sink.string(kept.heap().name(), HeapLimits.NAME);
        sink.number(kept.leaseMillis());
        StoredValueCodec.time(kept.expiresAtMillis(), sink);
        sink.number(kept.epoch());
        sink.number(kept.writer());
        sink.number(kept.othersEpoch());
        if (hasCollectors) {
            sink.number(kept.collector().isOn() ? kept.lastObject() : 0);
            GarbageCollectorCodec.write(kept.collector(), sink);
        }
        out.endItem();
        for (ReferenceHolder holder : kept.holders()) {
            sink.u8(HeapSectionReader.HOLDER);
            GarbageCollectorCodec.write(holder, sink);
            out.endItem();
        }
        for (HeapNode node : kept.nodes().inOrder()) {
            write(node, out);
        }
        var inOrder = new ArrayList<>(kept.holds());
        inOrder.sort(Comparator.comparingLong(CapturedOwnership::token));
        for (CapturedOwnership hold : inOrder) {
            sink.u8(HeapSectionReader.HOLD);
            sink.u64(hold.node());
            sink.number(hold.token());
            sink.number(hold.session());
            out.endItem();
        }
        for (CapturedWait wait : kept.waits()) {
            write(wait, sink);
            out.endItem();
        }
    }

    private void write(HeapNode node, BlockWriter out) throws IOException {
        ByteSink sink = out.sink();
        sink.u8(HeapSectionReader.NODE);
        sink.u64(node.number());
        sink.constant(node.kind());
        sink.string(node.type(), HeapLimits.TYPE);
        sink.number(node.length());
        sink.number(node.createdVersion());
        sink.number(node.version());
        sink.number(node.writer());
        sink.number(node.othersVersion());
        sink.number(node.references());
        if (hasCollectors) {
            sink.number(node.pins());
            sink.number(node.markedRound());
        }
        out.endItem();
        node.forEachChunk(new HeapNode.ChunkVisitor() {
            @Override
            public void slot(int at, long version, byte[] value) throws IOException {
                sink.u8(HeapSectionReader.SLOT);
                sink.number(at);
                sink.number(version);
                sink.number(node.boundTo(at));
                sink.bytes(value, HeapLimits.SLOT);
                out.endItem();
            }

            @Override
            public void bytes(int chunk, long version, byte[] bytes) throws IOException {
                sink.u8(HeapSectionReader.BYTES);
                sink.number(chunk);
                sink.number(version);
                sink.bytes(bytes, HeapLimits.SLOT);
                out.endItem();
            }
        });
    }

    private void write(CapturedWait waiting, ByteSink sink) {
        BlockedLockRequest wait = waiting.of();
        HeapWaitParameters demand = waiting.demand();
        HeapWaitParameters.Watch watch = demand.watch();
        sink.u8(HeapSectionReader.WAIT);
        sink.u8(waiting.sort());
        StoredValueCodec.origin(wait.origin(), sink);
        sink.number(waiting.attachment());
        sink.number(waiting.order());
        StoredValueCodec.time(waiting.deadlineMillis(), sink);
        if (hasCollectors) {
            sink.u64(demand.holder());
        }
        sink.number(demand.epoch());
        StoredHeapCodec.wanted(demand.wanted(), sink);
        if (watch == null) {
            sink.u64(HeapState.nodeOf(wait.lock()));
            StoredHeapCodec.tokens(demand.held(), sink);
        } else {
            long[] known = watch.known().toLongArray();
            Arrays.sort(known);
            sink.flag(watch.changes());
            sink.numbers(known);
        }
    }
}
