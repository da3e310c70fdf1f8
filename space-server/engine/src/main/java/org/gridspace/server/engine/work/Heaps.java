package org.gridspace.server.engine.work;

import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.gridspace.server.engine.command.Outcome;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.Deadlines;
import org.gridspace.server.engine.heap.Collector;
import org.gridspace.server.engine.session.LockHold;
import org.gridspace.server.engine.session.LockWait;
import org.gridspace.server.engine.session.NamedLock;
import org.gridspace.server.engine.session.Session;
import org.gridspace.server.engine.session.SharedHeap;
import org.gridspace.server.engine.session.TokenCounter;
import org.gridspace.server.engine.session.Turn;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapId;
import org.jspecify.annotations.Nullable;

/** The heaps of a space, and how they end. {@code docs/design/heaps.md} has the reasons. Confined to the engine's thread. */
public final class Heaps implements Deadlines.Owner {
    /** Heaps at one time. */
    static final int MOST = 10_000;
    /** What those who wait at a monitor for a signal wait for. */
    public static final String SIGNAL = "signal";

    private final Turn turn;
    private final Locks locks;
    private final Map<HeapId, SharedHeap> byId = new HashMap<>();
    private final Map<String, SharedHeap> byName = new HashMap<>();
    private final Long2ObjectRBTreeMap<SharedHeap> byNumber = new Long2ObjectRBTreeMap<>();
    private final Deadlines deadlines = new Deadlines(this);
    private final TokenCounter tokens = new TokenCounter();
    private long lastNumber;
    private long weight;

    Heaps(Turn turn, Locks locks) {
        this.turn = turn;
        this.locks = locks;
    }

    /** The heap with that number, or null. */
    public @Nullable SharedHeap get(HeapId id) {
        return byId.get(id);
    }

    /** The heap with that name, or null. */
    public @Nullable SharedHeap named(String name) {
        return byName.get(name);
    }

    /** All heaps, in the order in which they were made. */
    public Iterable<SharedHeap> all() {
        return byNumber.values();
    }

    public int size() {
        return byNumber.size();
    }

    /** As how much everything in them counts. */
    public long weight() {
        return weight;
    }

    /** A heap may count as more or less than before. */
    private void weigh(SharedHeap heap) {
        weight += heap.weigh();
    }

    /**
     * Something has happened in a heap: a collection may have to begin, which all hear of who wait for news, or to go on sooner.
     *
     * @param dueMillis when it was to go on before
     */
    void review(SharedHeap heap, long dueMillis) {
        Collector collector = heap.collector();
        if (collector.isWanted()) {
            collector.begin(heap.change(heap.writer()), turn.nowMillis());
            changed(heap, 0);
        }
        if (collector.dueMillis() != dueMillis) {
            deadlines.note(heap.number(), collector.dueMillis());
        }
        weigh(heap);
    }

    /** What is in heaps has been put into them by an image. */
    public void weighAll() {
        byNumber.values().forEach(this::weigh);
    }

    /** The tokens of all monitors. */
    public TokenCounter tokens() {
        return tokens;
    }

    /** The number that was given last. */
    public long lastNumber() {
        return lastNumber;
    }

    public void lastNumber(long number) {
        lastNumber = number;
    }

    /** A heap that isn't there yet. Its changes are counted from space time, so that nobody who knew an earlier one of that number takes its changes for old. */
    SharedHeap empty(HeapId id, String name) {
        var heap = new SharedHeap(lastNumber + 1, id, name, tokens, TokenCounter.least(turn.nowMillis()));
        if (turn.level() >= 3) {
            heap.collector().turnOn();
        }
        return heap;
    }

    /** A heap is there from now on; false if there is one of its number or name. */
    public boolean add(SharedHeap heap) {
        boolean isNew = byId.putIfAbsent(heap.id(), heap) == null && byNumber.put(heap.number(), heap) == null;
        if (!heap.name().isEmpty()) {
            isNew &= byName.put(heap.name(), heap) == null;
        }
        lastNumber = Math.max(lastNumber, heap.number());
        weigh(heap);
        deadlines.note(heap.number(), deadlineOf(heap.number()));
        return isNew;
    }

    /** Another session than this one has changed a heap: who waits for that has to be told. */
    void changed(SharedHeap heap, long session) {
        for (NamedLock line : heap.watchers()) {
            if (line.watcher() != session) {
                locks.lookAt(line);
            }
        }
    }

    /** Ends the heaps whose time is up, and goes on with the collection that has waited longest. */
    void expire() {
        if (deadlines.next() > turn.nowMillis()) {
            return;
        }
        var collecting = new LinkedHashSet<SharedHeap>();
        long number;
        while ((number = deadlines.pollDue(turn.nowMillis())) >= 0) {
            SharedHeap due = byNumber.get(number);
            if (due != null && due.expiresAtMillis() <= turn.nowMillis()) {
                end(due);
            } else if (due != null) {
                collecting.add(due);
            }
        }
        collecting.stream()
                .map(SharedHeap::collector)
                .min(Comparator.comparingLong(Collector::workedMillis))
                .ifPresent(collector -> collector.work(turn.nowMillis()));
        for (SharedHeap heap : collecting) {
            heap.collector().postpone(turn.nowMillis());
            deadlines.note(heap.number(), deadlineOf(heap.number()));
            review(heap, heap.collector().dueMillis());
        }
    }

    /** With all that is in it: who waits there is told, and monitors are nobody's. */
    void end(SharedHeap heap) {
        byNumber.remove(heap.number());
        byId.remove(heap.id());
        byName.remove(heap.name(), heap);
        weight -= heap.weighed();
        for (LockWait wait : List.copyOf(heap.waits().values())) {
            locks.remove(wait);
            turn.complete(wait.origin(), unknown());
        }
        var holds = new Long2ObjectRBTreeMap<LockHold>();
        for (NamedLock monitor : heap.monitors().all()) {
            LockHold hold = monitor.holder();
            if (hold != null) {
                holds.put(hold.token(), hold);
            }
        }
        holds.values().forEach(locks::end);
    }

    /** Nobody could prolong a lease while nobody led. */
    void beginTerm() {
        for (SharedHeap heap : byNumber.values()) {
            heap.prolong(heap.leaseMillis(), turn.nowMillis());
            heap.collector().holders().beginTerm(turn.nowMillis());
        }
    }

    /**
     * A session has ended: the slots that belonged to it become empty, and who waits at their nodes for a signal gets one.
     *
     * @param isClosed whether its client has ended it, in good order
     */
    void endOf(Session session, boolean isClosed) {
        for (SharedHeap heap : byNumber.values()) {
            TreeSet<SharedHeap.Place> slots = heap.boundTo(session.number());
            if (slots != null) {
                empty(heap, new ArrayList<>(slots));
            }
            long dueMillis = heap.collector().dueMillis();
            if (heap.collector().endOf(session.number(), isClosed && session.scope() == null, turn.nowMillis())) {
                review(heap, dueMillis);
            }
        }
    }

    private void empty(SharedHeap heap, List<SharedHeap.Place> slots) {
        long version = heap.change(0);
        for (SharedHeap.Place slot : slots) {
            heap.nodes().empty(slot.node(), slot.slot(), version);
        }
        heap.nodes().removeUnused();
        weigh(heap);
        for (SharedHeap.Place slot : slots) {
            signal(heap, slot.node(), true);
        }
        changed(heap, 0);
    }

    /** Lets one or all who wait for a signal at a monitor want it again. */
    void signal(SharedHeap heap, long node, boolean all) {
        NamedLock monitor = heap.monitor(node);
        if (monitor == null) {
            return;
        }
        do {
            locks.signal(monitor, SIGNAL);
        } while (all && monitor.conditions().containsKey(SIGNAL));
    }

    static Outcome.Refused unknown() {
        return new Outcome.Refused(Refusal.UNKNOWN_HEAP, "no such heap, or no longer");
    }

    Deadlines deadlines() {
        return deadlines;
    }

    @Override
    public long deadlineOf(long number) {
        SharedHeap heap = byNumber.get(number);
        return heap == null
                ? SpaceTime.NEVER
                : Math.min(heap.expiresAtMillis(), heap.collector().dueMillis());
    }

    @Override
    public int mortals() {
        return byNumber.size();
    }
}
