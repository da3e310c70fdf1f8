package org.gridspace.task.heap;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.vocabulary.DualClockTime;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapStep;

/**
 * Loads shared objects and arrays (nodes) from the space, together with all arrays that they refer to. This may take
 * several requests, because a reply has a size limit and may be superseded by a reply to another thread. Each instance
 * serves one call and is confined to its thread.
 */
final class NodeLoader {
    /**
     * Maximum number of nodes requested in one step. Nodes that do not fit into the reply are listed without their
     * contents.
     */
    private static final int MAX_NODES_PER_STEP = 2_048;

    private final LocalHeap heap;
    private final NodeTable nodeTable; // guarded by the heap lock, as is the next field
    private final UpdateApplier applier;
    private final ArrayDeque<HeapStep.Wanted> pending = new ArrayDeque<>();

    NodeLoader(LocalHeap heap, NodeTable nodeTable, UpdateApplier applier) {
        this.heap = heap;
        this.nodeTable = nodeTable;
        this.applier = applier;
    }

    void load(List<HeapStep.Wanted> first) {
        adjustActiveFetches(1);
        try {
            pending.addAll(first);
            Set<HeapStep.Wanted> missing = Set.of();
            while (!pending.isEmpty()) {
                step();
                if (pending.isEmpty()) {
                    Set<HeapStep.Wanted> further = applyBuffered(first);
                    pending.addAll(further.equals(missing) ? Set.of() : further); // missing twice means removed
                    missing = further;
                }
            }
        } finally {
            adjustActiveFetches(-1);
        }
    }

    /** Applies all remote changes up to now. If a newer reply supersedes this one, it has the same effect. */
    void catchUp() {
        step();
    }

    /** Records the start or end of a fetch, so that received contents are not evicted before they are used. */
    private void adjustActiveFetches(int more) {
        heap.lock().lock();
        try {
            nodeTable.adjustActiveFetches(more);
        } finally {
            heap.lock().unlock();
        }
    }

    private void step() {
        List<HeapStep.Wanted> wanted = new ArrayList<>();
        while (!pending.isEmpty() && wanted.size() < MAX_NODES_PER_STEP) {
            wanted.add(pending.remove());
        }
        HeapNews news = request(wanted);
        List<HeapNews.Node> large = LargeNodeReader.read(heap.port(), heap.id(), news, wanted);
        if (applyUpdate(wanted, news, large, news.epoch())) {
            pending.addAll(omittedArrays(wanted, news));
            return;
        }
        Set<Long> read = new HashSet<>();
        large.forEach(node -> read.add(node.node()));
        wanted.stream().filter(one -> !read.contains(one.node())).forEach(pending::add);
        applyLargeNodes(large, news.epoch());
    }

    /**
     * Applies large nodes whose reply was superseded while they were being read. Their contents are still valid if the
     * nodes have not changed since.
     */
    private void applyLargeNodes(List<HeapNews.Node> large, long since) {
        while (!large.isEmpty()) {
            List<HeapStep.Wanted> same = new ArrayList<>();
            large.forEach(node -> same.add(new HeapStep.Wanted(node.node(), node.version())));
            HeapNews news = request(same);
            Set<Long> changed = new HashSet<>();
            news.nodes().forEach(node -> changed.add(node.node()));
            large.removeIf(node -> changed.contains(node.node())); // will be requested again
            if (applyUpdate(List.of(), news, large, since)) {
                return;
            }
        }
    }

    private HeapNews request(List<HeapStep.Wanted> wanted) {
        DualClockTime now = heap.now();
        HeapNews news = heap.perform(new HeapStep(
                heap.id(),
                heap.leaseMillis(),
                heap.epoch(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                new HeapStep.Nothing(),
                wanted));
        heap.watcher().lastContact(now);
        return news;
    }

    /**
     * Applies a reply, unless a newer one has superseded it.
     *
     * @param since the epoch at which reading of the large nodes started; later local changes may be missing from them
     */
    private boolean applyUpdate(List<HeapStep.Wanted> wanted, HeapNews news, List<HeapNews.Node> large, long since) {
        heap.lock().lock();
        try {
            if (news.epoch() < heap.epoch()) {
                return false;
            }
            large.removeIf(node -> {
                LocalNode here = nodeTable.node(node.node());
                return here != null && here.lastWriteEpoch > since;
            });
            pending.addAll(applier.applyUpdate(wanted, news, large));
            return true;
        } finally {
            heap.lock().unlock();
        }
    }

    /** Returns the arrays that have no local copy and whose contents did not fit into the reply. */
    private List<HeapStep.Wanted> omittedArrays(List<HeapStep.Wanted> wanted, HeapNews news) {
        Set<Long> told = new HashSet<>();
        for (HeapNews.Node node : news.nodes()) {
            if (node instanceof HeapNews.Told listed && listed.bytes() <= HeapLimits.INLINE_BYTES) {
                told.add(node.node());
            }
        }
        List<HeapStep.Wanted> again = new ArrayList<>();
        if (!told.isEmpty() && told.size() < news.nodes().size()) {
            heap.lock().lock();
            try {
                for (HeapStep.Wanted one : wanted) {
                    if (told.contains(one.node()) && nodeTable.node(one.node()) == null) {
                        again.add(one);
                    }
                }
            } finally {
                heap.lock().unlock();
            }
        }
        return again;
    }

    /** Applies buffered contents that were waiting for arrays, and returns the arrays that are still missing. */
    private Set<HeapStep.Wanted> applyBuffered(List<HeapStep.Wanted> first) {
        Set<HeapStep.Wanted> missing = new LinkedHashSet<>();
        heap.lock().lock();
        try {
            for (HeapStep.Wanted one : first) {
                LocalNode node = nodeTable.node(one.node());
                if (node instanceof ArrayNode || node != null && !applier.hasStaleArrays()) {
                    applier.applyBuffered(node).forEach(number -> missing.add(new HeapStep.Wanted(number, 0)));
                }
            }
        } finally {
            heap.lock().unlock();
        }
        return missing;
    }
}
