package org.gridspace.server.engine.heap;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapReference;
import org.jspecify.annotations.Nullable;

/**
 * One incremental mark-and-sweep collection of a shared heap, which runs while the heap keeps changing. It marks every
 * node that was reachable when it started, because it is notified of each overwritten reference. It keeps the marked
 * nodes and any newly referenced or newly created nodes, and removes all other nodes. See
 * {@code docs/internals/garbage-collection.md} for the design. Confined to the engine's thread.
 */
public final class MarkSweepCycle {
    private final HeapNodeTable nodes;
    private final long round;

    /** Marked nodes whose slots have not been scanned yet. */
    private final LongArrayList markStack = new LongArrayList();

    private Phase phase = Phase.ASKING;
    private long horizon;
    private long next;
    private long currentNode;
    private int slot;
    private long keptBytes;
    private int keptNodes;
    private int effort;

    /** The phases of a collection. The ordinals are stored in snapshots, so new constants must be appended. */
    public enum Phase {
        /** Waits for processes to report the nodes that they reference. */
        ASKING,
        /** Scans all nodes for roots, such as pinned nodes. */
        ROOTS,
        /** Follows references from the marked nodes. */
        MARKING,
        /** Removes the unmarked nodes. */
        SWEEPING
    }

    /**
     * The progress of a collection, for snapshots.
     *
     * @param round the heap version with which the collection started
     * @param horizon nodes created up to this version are kept for processes that have not reported their references
     * @param next the next node in the scan over all nodes, or 0 at the end
     * @param currentNode the node whose slots are partly scanned, or 0 if there is none
     * @param slot the next slot to scan in that node
     * @param keptBytes the accounted size of all nodes at the start, minus the nodes removed since
     * @param keptNodes the number of nodes at the start, minus the nodes removed since
     * @param markStack the stack of other nodes whose slots remain to be scanned
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record State(
            long round,
            Phase phase,
            long horizon,
            long next,
            long currentNode,
            int slot,
            long keptBytes,
            int keptNodes,
            long[] markStack) {}

    /** Creates a collection that starts at heap version {@code round}. */
    MarkSweepCycle(HeapNodeTable nodes, long round) {
        this.nodes = nodes;
        this.round = round;
        keptBytes = nodes.weight();
        keptNodes = nodes.size();
    }

    /** Resumes a collection from a snapshot. */
    MarkSweepCycle(HeapNodeTable nodes, State state) {
        this(nodes, state.round());
        phase = state.phase();
        horizon = state.horizon();
        next = state.next();
        currentNode = state.currentNode();
        slot = state.slot();
        keptBytes = state.keptBytes();
        keptNodes = state.keptNodes();
        markStack.addElements(0, state.markStack());
    }

    public State state() {
        return new State(round, phase, horizon, next, currentNode, slot, keptBytes, keptNodes, markStack.toLongArray());
    }

    long round() {
        return round;
    }

    Phase phase() {
        return phase;
    }

    /** Returns the load of the nodes that existed at the start and have not been removed. */
    long keptLoad() {
        return HeapGarbageCollector.load(keptBytes, keptNodes);
    }

    /** Returns whether a node is known to be garbage but has not been removed yet. */
    boolean isGarbage(HeapNode node) {
        return phase == Phase.SWEEPING && !isMarked(node);
    }

    private boolean isMarked(HeapNode node) {
        return node.createdVersion() > round || node.markedRound() == round;
    }

    /** Marks a node as live, if it exists, and queues it so that the nodes it refers to are marked too. */
    void keep(long number) {
        HeapNode node = phase == Phase.SWEEPING ? null : nodes.get(number);
        if (node != null && !isMarked(node)) {
            nodes.writable(number).markedRound(round);
            markStack.add(number);
        }
    }

    /** Marks the nodes that a slot's value refers to. */
    void keepAll(byte[] bytes) {
        if (phase != Phase.SWEEPING) {
            effort++;
            HeapReference.allReferencesMatch(bytes, number -> {
                effort++;
                keep(number);
                return true;
            });
        }
    }

    /**
     * Called before a node is unlinked from the list in order of last change, so that the scan does not lose its
     * position.
     */
    void onUnlink(HeapNode node) {
        if (next == node.number()) {
            next = numberOf(node.newer);
        }
    }

    private static long numberOf(@Nullable HeapNode node) {
        return node == null ? 0 : node.number();
    }

    /**
     * Stops waiting for reports and starts the scan for roots.
     *
     * @param absent the latest heap version known to the holders that have not reported, or 0 if all have
     */
    void endReporting(long absent) {
        horizon = absent;
        startScan(Phase.ROOTS);
    }

    private void startScan(Phase purpose) {
        phase = purpose;
        next = numberOf(nodes.oldest());
    }

    /**
     * Examines about {@code maxWork} nodes and references, and returns whether the collection has finished. Must not be
     * called in phase {@link Phase#ASKING}.
     */
    boolean work(int maxWork) {
        effort = 0;
        for (; effort < maxWork; effort++) {
            if (phase == Phase.MARKING) {
                mark(maxWork);
                continue;
            }
            HeapNode node = nextNode();
            if (phase == Phase.ROOTS) {
                keepIfRoot(node);
            } else if (node == null) {
                return true;
            } else if (!isMarked(node)) {
                keptBytes = Math.max(0, keptBytes - node.weight());
                keptNodes--;
                effort += node.weight() / HeapLimits.NODE_BYTES;
                nodes.removeGarbage(node, round);
            }
        }
        return false;
    }

    /**
     * Returns the next node of the scan, or null if all remaining nodes changed after the collection started and are
     * therefore marked.
     */
    private @Nullable HeapNode nextNode() {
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
        } else if (node.pins() > 0 || node.createdVersion() <= horizon || HeapLimits.isRoot(node.number())) {
            keep(node.number());
        }
    }

    private void mark(int maxWork) {
        if (currentNode == 0 && markStack.isEmpty()) {
            startScan(Phase.SWEEPING);
            return;
        } else if (currentNode == 0) {
            currentNode = markStack.popLong();
        }
        HeapNode node = nodes.get(currentNode);
        slot = node == null
                ? 0
                : node.forEachSlot(slot, bytes -> {
                    keepAll(bytes);
                    return effort < maxWork;
                });
        if (slot == 0) {
            currentNode = 0;
        }
    }
}
