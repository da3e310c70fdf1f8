package org.gridspace.server.engine.work;

import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.DeadlineQueue;
import org.gridspace.server.engine.heap.HeapGarbageCollector;
import org.gridspace.server.engine.heap.NamedContents;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.BlockedLockRequest;
import org.gridspace.server.engine.session.FencingTokenCounter;
import org.gridspace.server.engine.session.HeapState;
import org.gridspace.server.engine.session.LockOwnership;
import org.gridspace.server.engine.session.NamedLock;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.jspecify.annotations.Nullable;

/**
 * Stores the shared-object heaps of a space, schedules their garbage collection, and removes them when they end or
 * their lease expires. See {@code docs/internals/heaps.md}. Confined to the engine thread.
 */
public final class SharedHeapTable implements DeadlineQueue.DeadlineSource {
    /** Maximum number of heaps in a space. */
    static final int MAX_HEAPS = 10_000;
    /** Maximum number of heaps that never expire. The others are left for jobs and for names in use. */
    private static final int MAX_KEPT = MAX_HEAPS / 2;
    /** The name of the single condition that each heap monitor has. */
    public static final String SIGNAL = "signal";

    private final ApplyContext context;
    private final LockTable locks;
    private final Map<HeapId, HeapState> byId = new HashMap<>();
    private final Map<String, HeapState> byName = new HashMap<>();
    private final Long2ObjectRBTreeMap<HeapState> byNumber = new Long2ObjectRBTreeMap<>();
    private final DeadlineQueue deadlines = new DeadlineQueue(this);
    private final FencingTokenCounter tokens = new FencingTokenCounter();
    private long lastNumber;
    private long weight;
    private int containers;

    SharedHeapTable(ApplyContext context, LockTable locks) {
        this.context = context;
        this.locks = locks;
    }

    /** Returns the heap with the given ID, or null if there is none. */
    public @Nullable HeapState get(HeapId id) {
        return byId.get(id);
    }

    /** Returns the heap with the given name, or null if there is none. */
    public @Nullable HeapState named(String name) {
        return byName.get(name);
    }

    /** Returns all heaps in the order of their creation. */
    public Iterable<HeapState> all() {
        return byNumber.values();
    }

    public int size() {
        return byNumber.size();
    }

    /** Returns the total accounted size of all heaps. */
    public long weight() {
        return weight;
    }

    /** Updates the total size after the size of a heap may have changed. */
    private void updateSize(HeapState heap) {
        weight += heap.updateSize();
    }

    /**
     * Updates the garbage collection schedule and the size of a heap after a change. Starts a collection if one is
     * needed, and then notifies all requests that wait for heap updates.
     *
     * @param dueMillis the time at which the collector was due to run before the change
     */
    void scheduleCollection(HeapState heap, long dueMillis) {
        HeapGarbageCollector collector = heap.collector();
        if (collector.shouldStart()) {
            collector.begin(heap.change(heap.writer()), context.nowMillis());
            changed(heap, 0);
        }
        if (collector.dueMillis() != dueMillis) {
            deadlines.schedule(heap.number(), collector.dueMillis());
        }
        updateSize(heap);
    }

    /** Computes the sizes of all heaps after they have been restored from a snapshot. */
    public void updateAllSizes() {
        byNumber.values().forEach(this::updateSize);
    }

    /** Returns the fencing token counter that the monitors of all heaps share. */
    public FencingTokenCounter tokens() {
        return tokens;
    }

    /** Returns the last heap number that was issued. */
    public long lastNumber() {
        return lastNumber;
    }

    public void lastNumber(long number) {
        lastNumber = number;
    }

    /**
     * Creates an empty heap without adding it. Its change counter starts at a value derived from the space time, so
     * that a client that knew an earlier heap with the same ID does not mistake new changes for old ones.
     */
    HeapState empty(HeapId id, String name) {
        var heap = new HeapState(lastNumber + 1, id, name, tokens, FencingTokenCounter.minTokenAt(context.nowMillis()));
        if (context.level() >= 3) {
            heap.collector().turnOn();
        }
        return heap;
    }

    /** Adds a heap. Returns false if a heap with the same ID, number or name already exists. */
    public boolean add(HeapState heap) {
        boolean isNew = byId.putIfAbsent(heap.id(), heap) == null && byNumber.put(heap.number(), heap) == null;
        if (!heap.name().isEmpty()) {
            isNew &= byName.put(heap.name(), heap) == null;
        }
        containers += NamedContents.isContainer(heap.name()) ? 1 : 0;
        lastNumber = Math.max(lastNumber, heap.number());
        updateSize(heap);
        deadlines.schedule(heap.number(), deadlineOf(heap.number()));
        return isNew;
    }

    /**
     * Schedules the notification of the requests that wait for updates to a heap, except those of {@code session},
     * which made the change.
     */
    void changed(HeapState heap, long session) {
        for (NamedLock line : heap.watchers()) {
            if (line.watcher() != session) {
                locks.markChanged(line);
            }
        }
    }

    /** Returns whether a new name is refused, because its heap could last and too many others could. */
    boolean hasNoRoomToLast(String name) {
        return context.level() >= FeatureLevel.LASTING_CONTENTS
                && containers >= MAX_KEPT
                && NamedContents.isContainer(name);
    }

    /** Extends the lease of a heap that is in use, or resumes one that was suspended. */
    void extendLease(HeapState heap, long leaseMillis) {
        if (heap.isLeaseSuspended()) {
            heap.restoreLease(leaseMillis, SpaceTime.after(context.nowMillis(), leaseMillis));
            deadlines.schedule(heap.number(), deadlineOf(heap.number()));
        } else {
            heap.extendLease(leaseMillis, context.nowMillis());
        }
    }

    /** Keeps a heap until it is removed. Returns false if too many heaps are kept. */
    boolean keep(HeapState heap) {
        long others = byNumber.values().stream()
                .filter(each -> each != heap && each.expiresAtMillis() == SpaceTime.NEVER)
                .count();
        if (others < MAX_KEPT) {
            heap.restoreLease(heap.isLeaseSuspended() ? HeapLimits.LEASE_MILLIS : heap.leaseMillis(), SpaceTime.NEVER);
        }
        return others < MAX_KEPT;
    }

    /** Removes the heaps whose lease has expired, and continues the garbage collection that has waited longest. */
    void expire() {
        if (deadlines.next() > context.nowMillis()) {
            return;
        }
        var collecting = new LinkedHashSet<HeapState>();
        long number;
        while ((number = deadlines.pollDue(context.nowMillis())) >= 0) {
            HeapState due = byNumber.get(number);
            if (due != null && due.expiresAtMillis() <= context.nowMillis()) {
                endLease(due);
            } else if (due != null) {
                collecting.add(due);
            }
        }
        collecting.stream()
                .map(HeapState::collector)
                .min(Comparator.comparingLong(HeapGarbageCollector::workedMillis))
                .ifPresent(collector -> collector.work(context.nowMillis()));
        for (HeapState heap : collecting) {
            heap.collector().postpone(context.nowMillis());
            deadlines.schedule(heap.number(), deadlineOf(heap.number()));
            scheduleCollection(heap, heap.collector().dueMillis());
        }
    }

    private void endLease(HeapState heap) {
        if (context.level() >= FeatureLevel.LASTING_CONTENTS
                && NamedContents.holdsSomething(heap.name(), heap.nodes())) {
            heap.suspendLease();
            deadlines.schedule(heap.number(), deadlineOf(heap.number()));
        } else {
            end(heap);
        }
    }

    /** Removes a heap with all its contents, fails its blocked requests and releases its monitors. */
    void end(HeapState heap) {
        byNumber.remove(heap.number());
        byId.remove(heap.id());
        byName.remove(heap.name(), heap);
        weight -= heap.accountedSize();
        containers -= NamedContents.isContainer(heap.name()) ? 1 : 0;
        for (BlockedLockRequest wait : List.copyOf(heap.waits().values())) {
            locks.remove(wait);
            context.complete(wait.origin(), unknown());
        }
        var holds = new Long2ObjectRBTreeMap<LockOwnership>();
        for (NamedLock monitor : heap.monitors().all()) {
            LockOwnership hold = monitor.holder();
            if (hold != null) {
                holds.put(hold.token(), hold);
            }
        }
        holds.values().forEach(locks::end);
    }

    /**
     * Extends all heap leases at the start of a leader term, because clients could not renew them while there was no
     * leader.
     */
    void beginTerm() {
        for (HeapState heap : byNumber.values()) {
            heap.extendLease(heap.leaseMillis(), context.nowMillis());
            heap.collector().holders().beginTerm(context.nowMillis());
        }
    }

    /**
     * Clears the slots that are bound to a session that has ended, and signals all requests that wait on the monitors
     * of the affected nodes.
     *
     * @param isClosed whether the client closed the session gracefully
     */
    void onSessionEnded(SessionState session, boolean isClosed) {
        for (HeapState heap : byNumber.values()) {
            TreeSet<HeapState.SlotAddress> slots = heap.boundTo(session.number());
            if (slots != null) {
                empty(heap, new ArrayList<>(slots));
            }
            long dueMillis = heap.collector().dueMillis();
            if (heap.collector()
                    .onSessionEnd(session.number(), isClosed && session.scope() == null, context.nowMillis())) {
                scheduleCollection(heap, dueMillis);
            }
        }
    }

    private void empty(HeapState heap, List<HeapState.SlotAddress> slots) {
        long version = heap.change(0);
        for (HeapState.SlotAddress slot : slots) {
            heap.nodes().empty(slot.node(), slot.slot(), version);
        }
        heap.nodes().removeUnused();
        updateSize(heap);
        for (HeapState.SlotAddress slot : slots) {
            signal(heap, slot.node(), true);
        }
        changed(heap, 0);
    }

    /**
     * Signals one or all of the requests that wait on a node's monitor, which moves them to the queue for the monitor
     * itself.
     */
    void signal(HeapState heap, long node, boolean all) {
        NamedLock monitor = heap.monitor(node);
        if (monitor == null) {
            return;
        }
        do {
            locks.signal(monitor, SIGNAL);
        } while (all && monitor.conditions().containsKey(SIGNAL));
    }

    static CommandOutcome.Refused unknown() {
        return new CommandOutcome.Refused(
                Refusal.UNKNOWN_HEAP,
                "the shared objects of this job or name do not exist, have expired or were removed. Request a named object from the grid again");
    }

    DeadlineQueue deadlines() {
        return deadlines;
    }

    @Override
    public long deadlineOf(long number) {
        HeapState heap = byNumber.get(number);
        return heap == null
                ? SpaceTime.NEVER
                : Math.min(heap.expiresAtMillis(), heap.collector().dueMillis());
    }

    @Override
    public int expiringCount() {
        return byNumber.size();
    }
}
