package org.gridspace.server.engine.heap;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapReference;
import org.jspecify.annotations.Nullable;

/**
 * One collection's way through the nodes of a heap, a little at a time, while they go on being changed. Whatever was reached when it began is found, as it hears of each reference that is overwritten;
 * so is what is referred to anew, and what is made. All else goes. {@code docs/design/garbage.md} has the reasons. Confined to the engine's thread.
 */
public final class Trace {
    private final HeapNodes nodes;
    private final long round;

    /** Nodes that were found, and whose slots haven't been looked at. */
    private final LongArrayList open = new LongArrayList();

    private Phase phase = Phase.ASKING;
    private long horizon;
    private long next;
    private long inHand;
    private int slot;
    private long keptBytes;
    private int keptNodes;
    private int effort;

    /** What it does. The ordinal is stored: append only. */
    public enum Phase {
        /** Waits to hear what processes have. */
        ASKING,
        /** Looks through all nodes for those that stay by themselves. */
        ROOTS,
        /** Follows references. */
        MARKING,
        /** Removes what it hasn't found. */
        SWEEPING
    }

    /**
     * Where it is, for images.
     *
     * @param round the change with which it began
     * @param horizon nodes that were made up to this change stay, for processes that haven't said what they have
     * @param next the node that its walk through all of them comes to next; 0 at the end
     * @param inHand the node of whose slots it has looked at some; 0 for none
     * @param slot with which it goes on there
     * @param keptBytes as how much all nodes counted when it began, less what it has removed
     * @param keptNodes the same as their number
     * @param open the other nodes whose slots it has to look at, the last first
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record State(
            long round,
            Phase phase,
            long horizon,
            long next,
            long inHand,
            int slot,
            long keptBytes,
            int keptNodes,
            long[] open) {}

    /** One that begins with that change. */
    Trace(HeapNodes nodes, long round) {
        this.nodes = nodes;
        this.round = round;
        keptBytes = nodes.weight();
        keptNodes = nodes.size();
    }

    /** One that goes on. */
    Trace(HeapNodes nodes, State state) {
        this(nodes, state.round());
        phase = state.phase();
        horizon = state.horizon();
        next = state.next();
        inHand = state.inHand();
        slot = state.slot();
        keptBytes = state.keptBytes();
        keptNodes = state.keptNodes();
        open.addElements(0, state.open());
    }

    public State state() {
        return new State(round, phase, horizon, next, inHand, slot, keptBytes, keptNodes, open.toLongArray());
    }

    long round() {
        return round;
    }

    Phase phase() {
        return phase;
    }

    /** How full the heap would be with what has stayed of the nodes that it began with. */
    long keptLoad() {
        return Collector.load(keptBytes, keptNodes);
    }

    /** Whether it is known to be garbage, and only hasn't been removed yet. */
    boolean isGarbage(HeapNode node) {
        return phase == Phase.SWEEPING && !isFound(node);
    }

    private boolean isFound(HeapNode node) {
        return node.made() > round || node.found() == round;
    }

    /** That node stays, if there is one, with all that it refers to. */
    void keep(long number) {
        HeapNode node = phase == Phase.SWEEPING ? null : nodes.get(number);
        if (node != null && !isFound(node)) {
            nodes.own(number).found(round);
            open.add(number);
        }
    }

    /** What a slot refers to stays. */
    void keepAll(byte[] bytes) {
        if (phase != Phase.SWEEPING) {
            effort++;
            HeapReference.all(bytes, number -> {
                effort++;
                keep(number);
                return true;
            });
        }
    }

    /** A node is about to leave its place in the order of the last changes. */
    void leaves(HeapNode node) {
        if (next == node.number()) {
            next = numberOf(node.newer);
        }
    }

    private static long numberOf(@Nullable HeapNode node) {
        return node == null ? 0 : node.number();
    }

    /**
     * Nobody is waited for any longer.
     *
     * @param absent up to which change those who haven't said what they have know the heap; 0 if there are none
     */
    void heardAll(long absent) {
        horizon = absent;
        walk(Phase.ROOTS);
    }

    private void walk(Phase purpose) {
        phase = purpose;
        next = numberOf(nodes.oldest());
    }

    /** Looks at about so many nodes and references; answers whether it's over. Not while it's {@link Phase#ASKING}. */
    boolean work(int most) {
        effort = 0;
        for (; effort < most; effort++) {
            if (phase == Phase.MARKING) {
                mark(most);
                continue;
            }
            HeapNode node = walkOn();
            if (phase == Phase.ROOTS) {
                keepIfRoot(node);
            } else if (node == null) {
                return true;
            } else if (!isFound(node)) {
                keptBytes = Math.max(0, keptBytes - node.weight());
                keptNodes--;
                effort += node.weight() / HeapLimits.NODE_BYTES;
                nodes.removeGarbage(node, round);
            }
        }
        return false;
    }

    /** The next node; null if all that are left were changed since this began, and so were found. */
    private @Nullable HeapNode walkOn() {
        HeapNode node = nodes.any(next);
        if (node == null || node.version() > round) {
            next = 0;
            return null;
        }
        next = numberOf(node.newer);
        return node;
    }

    private void keepIfRoot(@Nullable HeapNode node) {
        if (node == null) {
            phase = Phase.MARKING;
        } else if (node.pins() > 0 || node.made() <= horizon || HeapLimits.isRoot(node.number())) {
            keep(node.number());
        }
    }

    private void mark(int most) {
        if (inHand == 0 && open.isEmpty()) {
            walk(Phase.SWEEPING);
            return;
        } else if (inHand == 0) {
            inHand = open.popLong();
        }
        HeapNode node = nodes.get(inHand);
        slot = node == null
                ? 0
                : node.forEachSlot(slot, bytes -> {
                    keepAll(bytes);
                    return effort < most;
                });
        if (slot == 0) {
            inHand = 0;
        }
    }
}
