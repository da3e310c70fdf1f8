package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import java.util.Comparator;
import java.util.TreeSet;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.heap.HeapGarbageCollector;
import org.gridspace.server.engine.heap.HeapNodeTable;
import org.gridspace.vocabulary.heap.HeapId;
import org.jspecify.annotations.Nullable;

/**
 * A heap of shared objects: its nodes, its monitors and the requests that wait for updates to it. Confined to the
 * engine thread.
 */
public final class HeapState implements HeapNodeTable.BoundSlotListener {
    /** Maximum number of monitors that can be owned or waited for at the same time. */
    private static final int MAX_MONITORS = 200_000;

    private final long number;
    private final HeapId id;
    private final String name;
    private final HeapNodeTable nodes = new HeapNodeTable(this);
    private final HeapGarbageCollector collector = new HeapGarbageCollector(nodes);
    private final LockNamespace monitors;
    private final Long2ObjectRBTreeMap<NamedLock> watchers = new Long2ObjectRBTreeMap<>();
    private final Long2ObjectRBTreeMap<BlockedLockRequest> waits = new Long2ObjectRBTreeMap<>();
    private final Long2ObjectRBTreeMap<TreeSet<SlotAddress>> bound = new Long2ObjectRBTreeMap<>();
    private long accountedSize;
    private long leaseMillis;
    private long expiresAtMillis;
    private long epoch;
    private long writer;
    private long othersEpoch;

    /** Identifies one slot of a node. */
    public record SlotAddress(long node, int slot) {
        static final Comparator<SlotAddress> ORDER =
                Comparator.comparingLong(SlotAddress::node).thenComparingInt(SlotAddress::slot);
    }

    /**
     * Creates an empty heap.
     *
     * @param number the heap's number within the space, used to look it up when its lease expires
     * @param name the name, or an empty string for an unnamed heap
     * @param tokens issues the fencing tokens of all monitors in the space
     * @param epoch the initial value of the change counter
     */
    public HeapState(long number, HeapId id, String name, FencingTokenCounter tokens, long epoch) {
        this.number = number;
        this.id = id;
        this.name = name;
        this.epoch = epoch;
        monitors = new LockNamespace(MAX_MONITORS, tokens, this);
    }

    public long number() {
        return number;
    }

    public HeapId id() {
        return id;
    }

    /** Returns the name, or an empty string if the heap has none. */
    public String name() {
        return name;
    }

    public HeapNodeTable nodes() {
        return nodes;
    }

    public HeapGarbageCollector collector() {
        return collector;
    }

    /** Recomputes the accounted size of the heap and returns the change since the previous call. */
    public long updateSize() {
        long more = nodes.weight() + collector.holders().weight() - accountedSize;
        accountedSize += more;
        return more;
    }

    /** Returns the size that the last call to {@link #updateSize} computed. */
    public long accountedSize() {
        return accountedSize;
    }

    /** Returns the monitors that are owned or waited for. */
    public LockNamespace monitors() {
        return monitors;
    }

    /** Returns the monitor of a node, or null if it is neither owned nor waited for. */
    public @Nullable NamedLock monitor(long node) {
        return monitors.get(nameOf(node));
    }

    /** Returns the lock name of a node's monitor. */
    public static String nameOf(long node) {
        return Long.toString(node);
    }

    /** Returns the ID of the node that a monitor belongs to. */
    public static long nodeOf(NamedLock monitor) {
        return Long.parseLong(monitor.name());
    }

    /** Returns the queue in which a session's requests wait for heap updates, or null if none is waiting. */
    public @Nullable NamedLock watchersOf(long session) {
        return watchers.get(session);
    }

    /** Returns the queue in which a session's requests wait for heap updates, creating it if necessary. */
    public NamedLock getOrCreateWatchers(long session) {
        return watchers.computeIfAbsent(session, it -> new NamedLock(nameOf(it), monitors, it));
    }

    /** Returns the queues of requests that wait for heap updates, ordered by session number. */
    public Iterable<NamedLock> watchers() {
        return watchers.values();
    }

    /** Removes a monitor or an update queue if it is no longer in use. */
    public void removeIfUnused(NamedLock lock) {
        if (lock.watcher() == 0) {
            monitors.removeIfUnused(lock);
        } else if (lock.isUnused()) {
            watchers.remove(lock.watcher());
        }
    }

    /** Returns all blocked requests of this heap, by queue position. */
    public Long2ObjectRBTreeMap<BlockedLockRequest> waits() {
        return waits;
    }

    /** Returns the number of the last change. */
    public long epoch() {
        return epoch;
    }

    /** Returns the number of the last change that the given session did not make itself and therefore may not know. */
    public long epochFor(long session) {
        return writer == session ? othersEpoch : lastChange();
    }

    /** Returns the number of the last change, or 0 if nothing has been changed yet. */
    private long lastChange() {
        return writer == 0 && othersEpoch == 0 ? 0 : epoch;
    }

    /** Records a change by the given session (0 for none) and returns the number of that change. */
    public long change(long session) {
        if (writer != session) {
            othersEpoch = lastChange();
        }
        writer = session;
        return ++epoch;
    }

    public long writer() {
        return writer;
    }

    public long othersEpoch() {
        return othersEpoch;
    }

    /** Restores the change counters from a snapshot. */
    public void restore(long lastChange, long lastWriter, long lastOfOthers) {
        epoch = lastChange;
        writer = lastWriter;
        othersEpoch = lastOfOthers;
    }

    /** Returns the lease duration that was requested most recently. */
    public long leaseMillis() {
        return leaseMillis;
    }

    public long expiresAtMillis() {
        return expiresAtMillis;
    }

    /** Extends the lease so that it lasts at least {@code forMillis} from now. */
    public void extendLease(long forMillis, long nowMillis) {
        leaseMillis = forMillis;
        expiresAtMillis = Math.max(expiresAtMillis, SpaceTime.after(nowMillis, forMillis));
    }

    /** Replaces a lease that has run out by one that lasts until the heap is used again. */
    public void suspendLease() {
        restoreLease(0, SpaceTime.NEVER);
    }

    /** Returns whether the heap stays only for its contents, and has not been used since its lease ran out. */
    public boolean isLeaseSuspended() {
        return leaseMillis == 0 && expiresAtMillis == SpaceTime.NEVER;
    }

    /** Restores the lease from a snapshot. */
    public void restoreLease(long forMillis, long until) {
        leaseMillis = forMillis;
        expiresAtMillis = until;
    }

    /**
     * Returns the slots that are bound to a session, in sorted order, or null if there are none. A bound slot is
     * cleared when its session ends.
     */
    public @Nullable TreeSet<SlotAddress> boundTo(long session) {
        return bound.get(session);
    }

    /** Returns the numbers of all sessions that have bound slots. */
    public long[] sessionsWithBoundSlots() {
        return bound.keySet().toLongArray();
    }

    @Override
    public void bound(long session, long node, int slot) {
        bound.computeIfAbsent(session, unknown -> new TreeSet<>(SlotAddress.ORDER))
                .add(new SlotAddress(node, slot));
    }

    @Override
    public void freed(long session, long node, int slot) {
        TreeSet<SlotAddress> boundSlots = bound.get(session);
        if (boundSlots != null && boundSlots.remove(new SlotAddress(node, slot)) && boundSlots.isEmpty()) {
            bound.remove(session);
        }
    }
}
