package org.gridspace.server.engine.work;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.heap.HeapNode;
import org.gridspace.server.engine.heap.HeapNodeTable;
import org.gridspace.server.engine.heap.NodeReadBuffer;
import org.gridspace.server.engine.session.BlockedLockRequest;
import org.gridspace.server.engine.session.HeapState;
import org.gridspace.server.engine.session.HeapWaitParameters;
import org.gridspace.server.engine.session.LockOwnership;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.vocabulary.heap.HeapGcAction;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapStep;

/**
 * Builds the update that brings a client's copy of a shared heap up to date. The client receives the update in the
 * reply to a heap request (a step). Each instance builds one reply.
 */
final class HeapUpdateBuilder {
    /**
     * Limits the node content that is scanned for one reply to this multiple of the reply's size limit. Further nodes
     * are reported without their content.
     */
    private static final int SCAN_BUDGET_FACTOR = 16;

    private final HeapState heap;
    private final SessionState session;
    private final long epoch;
    private final List<HeapNews.Node> nodes = new ArrayList<>();
    private final LongOpenHashSet included = new LongOpenHashSet();

    private long scanBudget;

    private HeapUpdateBuilder(HeapState heap, SessionState session, long epoch) {
        this.heap = heap;
        this.session = session;
        this.epoch = epoch;
    }

    /** Builds the update for a step that was blocked. */
    static HeapNews of(
            HeapState heap, BlockedLockRequest wait, HeapWaitParameters demand, long token, boolean signalled) {
        return new HeapUpdateBuilder(heap, wait.session(), demand.epoch()).news(demand, 0, false, token, signalled);
    }

    /** Builds the update for a step that did not block. */
    static HeapNews of(HeapState heap, SessionState session, HeapStep step, long token, boolean signalled) {
        return new HeapUpdateBuilder(heap, session, step.epoch())
                .news(
                        HeapWaitParameters.of(step, session, List.of(), null),
                        step.changes().size(),
                        step.then() instanceof HeapGcAction.Collect,
                        token,
                        signalled);
    }

    /**
     * Builds the complete update.
     *
     * @param ownChanges the number of changes that the step itself made
     * @param collects whether the step requested a garbage collection
     */
    private HeapNews news(HeapWaitParameters demand, int ownChanges, boolean collects, long token, boolean signalled) {
        addWanted(demand.wanted());
        boolean all = heap.collector().wasForgotten(demand.holder(), epoch)
                || !addChanged(HeapLimits.LISTED_NODES + ownChanges);
        return new HeapNews(
                token,
                signalled,
                heap.epoch(),
                all,
                nodes,
                recalls(),
                heap.collector().roundFor(demand.holder(), collects));
    }

    private void addWanted(List<HeapStep.Wanted> wanted) {
        long remainingBytes = HeapLimits.INLINE_BYTES;
        scanBudget = SCAN_BUDGET_FACTOR * remainingBytes;
        for (HeapStep.Wanted each : wanted) {
            HeapNode node = heap.nodes().get(each.node());
            if (!included.add(each.node())) {
                continue;
            }
            if (node == null) {
                nodes.add(new HeapNews.Gone(each.node()));
            } else if (each.version() <= 0 || node.versionFor(session.number()) > each.version()) {
                remainingBytes -= add(node, Math.max(0, each.version()), remainingBytes);
            }
        }
    }

    /** Adds the nodes that other sessions have changed. Returns false if too many nodes have changed. */
    private boolean addChanged(int maxNodes) {
        if (heap.epochFor(session.number()) <= epoch) {
            return true;
        }
        int before = nodes.size();
        int seen = 0;
        long remainingBytes = HeapLimits.UNREQUESTED_BYTES;
        scanBudget = SCAN_BUDGET_FACTOR * remainingBytes;
        HeapNode node = heap.nodes().newest();
        while (node != null && node.version() > epoch) {
            if (++seen > maxNodes) {
                nodes.subList(before, nodes.size()).clear();
                return false;
            }
            if (node.versionFor(session.number()) > epoch && !included.contains(node.number())) {
                remainingBytes -= add(node, epoch, remainingBytes);
            }
            node = HeapNodeTable.before(node);
        }
        return true;
    }

    /**
     * Adds a node for a client that knows it as of change {@code since}, including its content if that fits. Returns
     * the number of bytes used.
     */
    private long add(HeapNode node, long since, long remainingBytes) {
        long from = node.createdVersion() > since ? 0 : since;
        var content = new NodeReadBuffer(from, scanBudget > 0 ? remainingBytes : 0);
        boolean complete = node.gather(0, content) == node.length() && !content.isTooLarge();
        scanBudget -= content.used();
        if (!complete) {
            nodes.add(new HeapNews.Told(node.number(), node.version(), node.weight()));
            return 0;
        }
        nodes.add(
                from == 0
                        ? new HeapNews.Whole(
                                node.number(), node.version(), node.kind(), node.type(), node.length(), content.parts())
                        : new HeapNews.Changed(node.number(), node.version(), from, node.length(), content.parts()));
        return content.used();
    }

    private List<HeapStep.Monitor> recalls() {
        if (session.recalls().isEmpty()) {
            return List.of();
        }
        var recalls = new ArrayList<HeapStep.Monitor>();
        for (LockOwnership hold : session.recalls().values()) {
            if (hold.lock().names().heap() == heap) {
                recalls.add(new HeapStep.Monitor(HeapState.nodeOf(hold.lock()), hold.token()));
            }
        }
        return recalls;
    }

    /** Returns whether an update that a blocked step waits for is available. */
    static boolean hasUpdate(HeapState heap, SessionState session, HeapWaitParameters demand) {
        HeapWaitParameters.Watch watch = demand.watch();
        if (watch == null) {
            return false;
        }
        if (watch.changes() && heap.epochFor(session.number()) > demand.epoch()
                || heap.collector().awaitsReportFrom(demand.holder())) {
            return true;
        }
        for (LockOwnership hold : session.recalls().values()) {
            if (hold.lock().names().heap() == heap && !watch.known().contains(hold.token())) {
                return true;
            }
        }
        return false;
    }
}
