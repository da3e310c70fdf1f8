package org.gridspace.server.engine.snapshot;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.List;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.StoredHeapCodec;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.server.engine.heap.HeapNode;
import org.gridspace.server.engine.session.BlockedLockRequest;
import org.gridspace.server.engine.session.HeapState;
import org.gridspace.server.engine.session.HeapWaitParameters;
import org.gridspace.server.engine.session.LockOwnership;
import org.gridspace.server.engine.session.NamedLock;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.work.LockTable;
import org.gridspace.server.engine.work.SharedHeapTable;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.jspecify.annotations.Nullable;

/**
 * Reads the snapshot items that {@link HeapSection} writes. The items that belong to a heap or a node follow the item
 * of that heap or node.
 */
final class HeapSectionReader {
    static final int LAST = 0;
    static final int HEAP = 1;
    static final int NODE = 2;
    static final int SLOT = 3;
    static final int BYTES = 4;
    static final int HOLD = 5;
    static final int WAIT = 6;
    static final int HOLDER = 7;

    static final int ENTERS = 0;
    static final int AWAITS_SIGNAL = 1;
    static final int SIGNALLED = 2;
    static final int UNSIGNALLED = 3;
    static final int WATCHES = 4;

    private @Nullable HeapState heap;
    private @Nullable HeapNode node;

    static void read(ByteSource source, RestoreContext to) throws MalformedBytesException {
        to.heapReader().readItem(source, to);
    }

    private void readItem(ByteSource source, RestoreContext to) throws MalformedBytesException {
        int sort = source.u8();
        SharedHeapTable heaps = to.state().heaps();
        if (sort == LAST) {
            heaps.lastNumber(source.number());
            heaps.tokens().resume(source.number());
            return;
        } else if (sort == HEAP) {
            readHeap(source, to);
            return;
        }
        HeapState target = RestoreContext.requirePresent(heap, "a referenced heap", source);
        switch (sort) {
            case NODE -> readNode(target, source, to);
            case HOLDER -> {
                RestoreContext.require(
                        target.collector().isOn(),
                        "a heap without garbage collection lists a process that holds references",
                        source);
                target.collector().holders().put(GarbageCollectorCodec.holder(source));
            }
            case SLOT -> readSlot(target, source, to);
            case BYTES -> {
                HeapNode block = RestoreContext.requirePresent(node, "a referenced heap node", source);
                boolean restored = target.nodes()
                        .restoreBytes(
                                block, source.int32("chunk"), source.number(), source.bytes(HeapLimits.SLOT, "bytes"));
                RestoreContext.require(restored, "invalid byte chunk in a heap node", source);
            }
            case HOLD -> readHold(target, source, to);
            case WAIT -> readWait(target, source, to);
            default -> throw source.malformed("unknown heap item type " + sort);
        }
    }

    private void readHeap(ByteSource source, RestoreContext to) throws MalformedBytesException {
        SharedHeapTable heaps = to.state().heaps();
        var read = new HeapState(
                to.requireIssued(source.number(), heaps.lastNumber(), source),
                StoredHeapCodec.id(source),
                source.string(HeapLimits.NAME, "name"),
                heaps.tokens(),
                0);
        read.restoreLease(source.number(), StoredValueCodec.time(source));
        read.restore(source.number(), source.number(), source.number());
        if (hasCollectors(to)) {
            read.nodes().lastObject(source.number());
            read.collector().restore(GarbageCollectorCodec.collector(source));
        }
        RestoreContext.require(heaps.add(read), "duplicate heap", source);
        heap = read;
        node = null;
    }

    private static boolean hasCollectors(RestoreContext to) {
        return to.state().context().level() >= GarbageCollectorCodec.SINCE_VERSION;
    }

    private void readNode(HeapState target, ByteSource source, RestoreContext to) throws MalformedBytesException {
        HeapNode read = target.nodes()
                .restore(
                        source.u64(),
                        source.constant(HeapKind.values()),
                        source.string(HeapLimits.TYPE, "type"),
                        source.number(Integer.MAX_VALUE, "length"),
                        source.number());
        node = RestoreContext.requirePresent(read, "a unique ID for a heap node", source);
        node.restore(source.number(), source.number(), source.number(), source.number(Integer.MAX_VALUE, "references"));
        if (hasCollectors(to)) {
            node.pins(source.number(HeapNode.PINNED_FOREVER, "pins"));
            node.markedRound(source.number());
        }
    }

    private void readSlot(HeapState target, ByteSource source, RestoreContext to) throws MalformedBytesException {
        HeapNode of = RestoreContext.requirePresent(node, "a referenced heap node", source);
        int at = source.int32("slot");
        long version = source.number();
        long session = source.number();
        boolean restored = target.nodes().restoreSlot(of, at, version, source.bytes(HeapLimits.SLOT, "slot"));
        RestoreContext.require(restored, "invalid slot in a heap node", source);
        if (session != 0) {
            RestoreContext.requirePresent(to.state().sessions().get(session), "a referenced session", source);
            target.nodes().restoreBound(of, at, session);
        }
    }

    private static void readHold(HeapState target, ByteSource source, RestoreContext to)
            throws MalformedBytesException {
        NamedLock monitor = target.monitors().getOrCreate(HeapState.nameOf(source.u64()));
        long token = to.requireIssued(source.number(), target.monitors().lastToken(), source);
        RestoreContext.require(monitor.holder() == null, "a monitor has two owners", source);
        to.state().locks().begin(new LockOwnership(monitor, token, to.session(source), 0));
    }

    private static void readWait(HeapState target, ByteSource source, RestoreContext to)
            throws MalformedBytesException {
        LockTable locks = to.state().locks();
        int sort = source.u8();
        RestoreContext.require(sort <= WATCHES, "unknown type of blocked heap request", source);
        SessionState session = to.session(source);
        var origin = new Command.Origin(session.number(), source.number());
        long attachment = source.number();
        long order = to.requireIssued(source.number(), locks.lastOrder(), source);
        long deadline = StoredValueCodec.time(source);
        long holder = hasCollectors(to) ? source.u64() : 0;
        long epoch = source.number();
        var wanted = StoredHeapCodec.wanted(source);
        HeapWaitParameters demand;
        NamedLock lock;
        if (sort == WATCHES) {
            var watch = new HeapWaitParameters.Watch(source.flag(), new LongOpenHashSet(source.numbers("tokens")));
            demand = new HeapWaitParameters(holder, epoch, List.of(), wanted, watch);
            lock = target.getOrCreateWatchers(session.number());
        } else {
            lock = target.monitors().getOrCreate(HeapState.nameOf(source.u64()));
            demand = new HeapWaitParameters(holder, epoch, List.copyOf(StoredHeapCodec.tokens(source)), wanted, null);
        }
        RestoreContext.require(locks.waitOf(order) == null, "duplicate blocked heap request", source);
        String condition = sort == ENTERS || sort == WATCHES ? null : SharedHeapTable.SIGNAL;
        var wait = new BlockedLockRequest(lock, origin, session, condition, demand, attachment, order, deadline);
        wait.restore(sort == AWAITS_SIGNAL, sort == SIGNALLED);
        locks.add(wait);
    }
}
