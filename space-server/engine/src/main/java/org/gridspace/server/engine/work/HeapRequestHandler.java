package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.badLease;
import static org.gridspace.server.engine.entries.RequestValidator.refused;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.List;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.heap.HeapNode;
import org.gridspace.server.engine.heap.NodeReadBuffer;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.HeapState;
import org.gridspace.server.engine.session.HeapWaitParameters;
import org.gridspace.server.engine.session.LockOwnership;
import org.gridspace.server.engine.session.NamedLock;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapGcAction;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.vocabulary.heap.HeapStretch;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.OperationHandlers;

/**
 * Handles requests that read and change shared objects and use their monitors. See {@code docs/internals/heaps.md}.
 * Confined to the engine thread.
 */
final class HeapRequestHandler implements OperationHandlers.Heaps<SessionState, CommandOutcome> {
    private static final String TOO_MANY =
            "the space has reached its combined limit of 10,000 names in use and jobs with shared objects; a name"
                    + " is released one minute after its last use, unless it is kept or has contents";

    private final SharedHeapTable heaps;
    private final LockTable locks;
    private final LockRequestHandler lockHandler;
    private final ApplyContext context;
    private final int maxWaits;

    HeapRequestHandler(SpaceState state, LockRequestHandler lockHandler) {
        heaps = state.heaps();
        locks = state.locks();
        context = state.context();
        maxWaits = state.limits().waits();
        this.lockHandler = lockHandler;
    }

    @Override
    public CommandOutcome sync(HeapRequest.Sync request, SessionState session) {
        HeapStep step = request.step();
        if (context.level() < 2) {
            return levelTooLow();
        } else if (context.level() < 3 && step.holder() != 0) {
            return refused(
                    Refusal.BAD_REQUEST,
                    "the space does not support garbage collection of shared objects at its current feature level; upgrade"
                            + " all hosts of the space");
        }
        HeapState known = heaps.get(step.heap());
        if (known == null && (step.leaseMillis() <= 0 || step.epoch() > 0)) {
            return SharedHeapTable
                    .unknown(); // a client that knew the heap must learn that it has ended, not get a new, empty one
        }
        HeapState heap = known == null ? heaps.empty(step.heap(), "") : known;
        var checks = new HeapStepValidator(heap, session, step);
        CommandOutcome.Refused refusal = checks.refusal();
        if (refusal == null && known == null && heaps.size() >= SharedHeapTable.MAX_HEAPS) {
            refusal = refused(Refusal.LIMIT, TOO_MANY);
        }
        boolean waits = request.timeoutMillis() > 0;
        if (refusal == null && waits && locks.waitCount() >= maxWaits) {
            refusal = CommandOutcome.Refused.TOO_MANY_WAITING;
        }
        if (refusal != null) {
            return refusal;
        }
        extendLease(heap, step.leaseMillis());
        if (known == null) {
            heaps.add(heap);
        }
        return perform(heap, request, session, checks.kept());
    }

    private void extendLease(HeapState heap, long leaseMillis) {
        if (leaseMillis > 0) {
            heaps.extendLease(heap, Math.min(leaseMillis, HeapLimits.LONGEST_LEASE_MILLIS));
        }
    }

    private CommandOutcome perform(HeapState heap, HeapRequest.Sync request, SessionState session, List<Long> kept) {
        HeapStep step = request.step();
        long holder = HeapWaitParameters.holderOf(step, session);
        long dueMillis = heap.collector().dueMillis();
        heap.collector().join(holder, heap.epoch(), context.nowMillis());
        if (!step.changes().isEmpty()) {
            long version = heap.change(session.number());
            heap.nodes().change(step.changes(), version, session.number());
            heap.collector().keepUp(step.changes().size());
            heaps.changed(heap, session.number());
        }
        if (step.then() instanceof HeapGcAction custody) {
            heap.collector().onHolderAction(holder, custody, context.nowMillis());
        }
        heaps.scheduleCollection(heap, dueMillis);
        step.signals().forEach(signal -> heaps.signal(heap, signal.node(), signal.all()));
        for (HeapStep.Monitor each : step.releases()) {
            LockOwnership hold = session.monitors().get(each.token());
            if (hold != null) {
                locks.end(hold);
            }
        }
        HeapStep.Wait then = step.then();
        if (then instanceof HeapStep.Enter enter) {
            return enter(heap, request, session, enter, kept);
        } else if (then instanceof HeapStep.Await await) {
            var demand = HeapWaitParameters.of(step, session, kept, null);
            LockOwnership hold = session.monitors().get(await.monitor().token());
            locks.add(hold.lock(), request, session, SharedHeapTable.SIGNAL, demand);
            locks.end(hold);
            return new CommandOutcome.Blocked();
        } else if (then instanceof HeapStep.Watch watch) {
            return watch(heap, request, session, watch);
        } else if (then instanceof HeapStep.End && heap.name().isEmpty()) {
            CommandOutcome last = answer(heap, session, step, 0, false);
            heaps.end(heap);
            return last;
        }
        return answer(heap, session, step, 0, false);
    }

    private CommandOutcome enter(
            HeapState heap, HeapRequest.Sync request, SessionState session, HeapStep.Enter enter, List<Long> kept) {
        HeapStep step = request.step();
        NamedLock monitor = heap.monitors().getOrCreate(HeapState.nameOf(enter.node()));
        if (monitor.isFree() && monitor.waitQueue().firstActive() == null) {
            return answer(
                    heap,
                    session,
                    step,
                    lockHandler.grant(monitor, session, false).token(),
                    false);
        } else if (enter.timeoutMillis() == 0) {
            return answer(heap, session, step, 0, false);
        }
        locks.add(monitor, request, session, null, HeapWaitParameters.of(step, session, kept, null));
        return new CommandOutcome.Blocked();
    }

    private CommandOutcome watch(HeapState heap, HeapRequest.Sync request, SessionState session, HeapStep.Watch watch) {
        HeapStep step = request.step();
        var news = new HeapWaitParameters.Watch(watch.changes(), new LongOpenHashSet(watch.known()));
        var demand = HeapWaitParameters.of(step, session, List.of(), news);
        if (watch.timeoutMillis() == 0 || HeapUpdateBuilder.hasUpdate(heap, session, demand)) {
            return answer(heap, session, step, 0, false);
        }
        locks.add(heap.getOrCreateWatchers(session.number()), request, session, null, demand);
        return new CommandOutcome.Blocked();
    }

    /**
     * Builds the reply to a step, and records for the garbage collector which version of the heap the process now
     * knows.
     */
    private CommandOutcome.Synced answer(
            HeapState heap, SessionState session, HeapStep step, long token, boolean signalled) {
        HeapNews news = HeapUpdateBuilder.of(heap, session, step, token, signalled);
        heap.collector()
                .recordReply(
                        HeapWaitParameters.holderOf(step, session),
                        session.number(),
                        heap.epoch(),
                        context.nowMillis());
        return new CommandOutcome.Synced(news);
    }

    /**
     * Answers a retry of a step that was already applied. The reply has the original fencing token and the current heap
     * updates.
     */
    CommandOutcome replyToRetry(HeapRequest.Sync request, CommandOutcome.LockGranted receipt, SessionState session) {
        HeapState heap = heaps.get(request.step().heap());
        return heap == null
                ? SharedHeapTable.unknown()
                : answer(heap, session, request.step(), receipt.token(), receipt.signalled());
    }

    @Override
    public CommandOutcome readHeap(HeapRequest.ReadHeap request, SessionState session) {
        HeapReading reading = request.reading();
        HeapState heap = heaps.get(reading.heap());
        if (heap == null) {
            return SharedHeapTable.unknown();
        }
        return read(heap, reading);
    }

    /** Returns the requested range of a node's content. */
    static CommandOutcome read(HeapState heap, HeapReading reading) {
        HeapNode node = heap.nodes().get(reading.node());
        if (node == null) {
            return refused(Refusal.UNKNOWN_NODE, "the shared object or array does not exist or has been removed");
        } else if (node.version() != reading.version()) {
            return refused(Refusal.NODE_CHANGED, "the shared object or array has changed since the requested version");
        } else if (reading.from() < 0 || reading.from() > node.length() || reading.since() < 0) {
            return refused(
                    Refusal.BAD_REQUEST,
                    "the requested position or version of the shared object or array is out of range");
        }
        var content = new NodeReadBuffer(reading.since(), HeapLimits.SEGMENT_BYTES);
        int next = node.gather(reading.from(), content);
        return new CommandOutcome.HeapRead(
                new HeapStretch(node.kind(), node.type(), node.length(), next, content.parts()));
    }

    @Override
    public CommandOutcome findHeap(HeapRequest.FindHeap request, SessionState session) {
        if (context.level() < 2) {
            return levelTooLow();
        } else if (request.leaseMillis() <= 0) {
            return badLease();
        } else if (request.name().isEmpty() || request.name().length() > HeapLimits.NAME) {
            return refused(
                    Refusal.BAD_REQUEST, "the name of a shared heap must have 1 to " + HeapLimits.NAME + " characters");
        }
        HeapState known = heaps.named(request.name());
        if (known != null) {
            extendLease(known, request.leaseMillis());
            return new CommandOutcome.HeapIs(known.id());
        } else if (heaps.get(request.proposed()) != null) {
            return refused(Refusal.BAD_REQUEST, "the ID that was proposed for a new shared heap is already in use");
        } else if (heaps.size() >= SharedHeapTable.MAX_HEAPS) {
            return refused(Refusal.LIMIT, TOO_MANY);
        } else if (heaps.hasNoRoomToLast(request.name())) {
            return refused(
                    Refusal.LIMIT,
                    "a space has room for 5,000 named shared objects, maps, queues and atomic values, which stay while they hold something;"
                            + " remove unused ones with grid.remove, or use objects without a name");
        }
        HeapState heap = heaps.empty(request.proposed(), request.name());
        extendLease(heap, request.leaseMillis());
        heaps.add(heap);
        return new CommandOutcome.HeapIs(heap.id());
    }

    @Override
    public CommandOutcome renewHeap(HeapRequest.RenewHeap request, SessionState session) {
        if (context.level() < HeapRequest.RenewHeap.SINCE) {
            return refused(Refusal.BAD_REQUEST, "the space cannot keep or remove named objects yet");
        }
        HeapState heap = heaps.get(request.heap());
        if (heap == null || heap.name().isEmpty()) {
            return SharedHeapTable.unknown();
        } else if (request.leaseMillis() == HeapRequest.RenewHeap.REMOVE) {
            heaps.end(heap);
            return new CommandOutcome.Granted(context.nowMillis());
        } else if (request.leaseMillis() != HeapRequest.RenewHeap.KEEP) {
            extendLease(heap, request.leaseMillis());
        } else if (!heaps.keep(heap)) {
            return refused(Refusal.LIMIT, "a space can keep 5,000 named objects; remove one of them first");
        }
        return new CommandOutcome.Granted(heap.expiresAtMillis());
    }

    private static CommandOutcome.Refused levelTooLow() {
        return refused(
                Refusal.BAD_REQUEST,
                "the space does not support shared objects at its current feature level; upgrade all hosts of the space");
    }
}
