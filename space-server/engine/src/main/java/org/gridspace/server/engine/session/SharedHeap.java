package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import java.util.Comparator;
import java.util.TreeSet;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.heap.Collector;
import org.gridspace.server.engine.heap.HeapNodes;
import org.gridspace.vocabulary.heap.HeapId;
import org.jspecify.annotations.Nullable;

/** A heap of shared objects: its nodes, its monitors, and who waits for news of it. Confined to the engine's thread. */
public final class SharedHeap implements HeapNodes.Slots {
    /** Monitors that are held or waited for at one time. */
    private static final int MOST_MONITORS = 200_000;

    private final long number;
    private final HeapId id;
    private final String name;
    private final HeapNodes nodes = new HeapNodes(this);
    private final Collector collector = new Collector(nodes);
    private final LockNames monitors;
    private final Long2ObjectRBTreeMap<NamedLock> watchers = new Long2ObjectRBTreeMap<>();
    private final Long2ObjectRBTreeMap<LockWait> waits = new Long2ObjectRBTreeMap<>();
    private final Long2ObjectRBTreeMap<TreeSet<Place>> bound = new Long2ObjectRBTreeMap<>();
    private long weighed;
    private long leaseMillis;
    private long expiresAtMillis;
    private long epoch;
    private long writer;
    private long othersEpoch;

    /** A slot of a node. */
    public record Place(long node, int slot) {
        static final Comparator<Place> ORDER =
                Comparator.comparingLong(Place::node).thenComparingInt(Place::slot);
    }

    /**
     * An empty heap.
     *
     * @param number its number in the space, by which it is found when its lease ends
     * @param name empty if it has none
     * @param tokens gives the tokens of all monitors of the space
     * @param epoch what its changes are counted from
     */
    public SharedHeap(long number, HeapId id, String name, TokenCounter tokens, long epoch) {
        this.number = number;
        this.id = id;
        this.name = name;
        this.epoch = epoch;
        monitors = new LockNames(MOST_MONITORS, tokens, this);
    }

    public long number() {
        return number;
    }

    public HeapId id() {
        return id;
    }

    /** Its name, empty if it has none. */
    public String name() {
        return name;
    }

    public HeapNodes nodes() {
        return nodes;
    }

    public Collector collector() {
        return collector;
    }

    /** As how much more it counts than last time. */
    public long weigh() {
        long more = nodes.weight() + collector.holders().weight() - weighed;
        weighed += more;
        return more;
    }

    /** As how much it counted last time. */
    public long weighed() {
        return weighed;
    }

    /** The monitors that somebody has or waits for. */
    public LockNames monitors() {
        return monitors;
    }

    /** The monitor of a node if anybody has it or waits for it. */
    public @Nullable NamedLock monitor(long node) {
        return monitors.get(nameOf(node));
    }

    /** What the monitor of a node is called among the others. */
    public static String nameOf(long node) {
        return Long.toString(node);
    }

    /** Of which node a monitor is. */
    public static long nodeOf(NamedLock monitor) {
        return Long.parseLong(monitor.name());
    }

    /** The line in which a session's requests wait for news; null if none does. */
    public @Nullable NamedLock watchersOf(long session) {
        return watchers.get(session);
    }

    /** The line in which a session's requests wait for news, from now on there. */
    public NamedLock obtainWatchers(long session) {
        return watchers.computeIfAbsent(session, it -> new NamedLock(nameOf(it), monitors, it));
    }

    /** All these lines by the sessions' numbers. */
    public Iterable<NamedLock> watchers() {
        return watchers.values();
    }

    /** Forgets a monitor, or a line of those who wait for news, that is of no more use. */
    public void tidy(NamedLock lock) {
        if (lock.watcher() == 0) {
            monitors.tidy(lock);
        } else if (lock.isNothing()) {
            watchers.remove(lock.watcher());
        }
    }

    /** All that waits in this heap, by order. */
    public Long2ObjectRBTreeMap<LockWait> waits() {
        return waits;
    }

    /** Its last change. */
    public long epoch() {
        return epoch;
    }

    /** The last change that a session may not know, as it isn't its own. */
    public long epochFor(long session) {
        return writer == session ? othersEpoch : lastChange();
    }

    /** 0 as long as nothing has been changed. */
    private long lastChange() {
        return writer == 0 && othersEpoch == 0 ? 0 : epoch;
    }

    /** A session, or none, changes it; answers which change that is. */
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

    /** As it was when a picture was taken. */
    public void restore(long lastChange, long lastWriter, long lastOfOthers) {
        epoch = lastChange;
        writer = lastWriter;
        othersEpoch = lastOfOthers;
    }

    /** The longest lease that somebody wanted last. */
    public long leaseMillis() {
        return leaseMillis;
    }

    public long expiresAtMillis() {
        return expiresAtMillis;
    }

    /** It stays at least so long from now on. */
    public void prolong(long forMillis, long nowMillis) {
        leaseMillis = forMillis;
        expiresAtMillis = Math.max(expiresAtMillis, SpaceTime.after(nowMillis, forMillis));
    }

    /** Its lease is as it was when a picture was taken. */
    public void restoreLease(long forMillis, long until) {
        leaseMillis = forMillis;
        expiresAtMillis = until;
    }

    /** Which slots belong to a session, in order; null if none does. */
    public @Nullable TreeSet<Place> boundTo(long session) {
        return bound.get(session);
    }

    /** All sessions to which slots belong. */
    public long[] binders() {
        return bound.keySet().toLongArray();
    }

    @Override
    public void bound(long session, long node, int slot) {
        bound.computeIfAbsent(session, unknown -> new TreeSet<>(Place.ORDER)).add(new Place(node, slot));
    }

    @Override
    public void freed(long session, long node, int slot) {
        TreeSet<Place> its = bound.get(session);
        if (its != null && its.remove(new Place(node, slot)) && its.isEmpty()) {
            bound.remove(session);
        }
    }
}
