package org.gridspace.task.heap;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.vocabulary.Moment;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapStep;

/**
 * Asks the space for nodes, and for the arrays that they refer to, until all of it is here. An answer has room for some of them only, and other threads' answers may overtake it. For one call, confined to its thread.
 */
final class Loading {
    /** Nodes that one step asks for: of those that the answer has no room for it says that they are there. */
    private static final int MOST_A_STEP = 2_048;

    private final Heap heap;
    private final Known known; // guarded by the heap's lock, as the next
    private final Arrival arrival;
    private final ArrayDeque<HeapStep.Wanted> left = new ArrayDeque<>();

    Loading(Heap heap, Known known, Arrival arrival) {
        this.heap = heap;
        this.known = known;
        this.arrival = arrival;
    }

    void load(List<HeapStep.Wanted> first) {
        keepAll(1);
        try {
            left.addAll(first);
            Set<HeapStep.Wanted> missing = Set.of();
            while (!left.isEmpty()) {
                step();
                if (left.isEmpty()) {
                    Set<HeapStep.Wanted> further = settle(first);
                    left.addAll(further.equals(missing) ? Set.of() : further); // the same ones again are gone
                    missing = further;
                }
            }
        } finally {
            keepAll(-1);
        }
    }

    /** Takes in what others have changed up to now; an answer that overtakes it does as well. */
    void catchUp() {
        step();
    }

    /** What comes isn't thrown away before it can be used. */
    private void keepAll(int more) {
        heap.lock().lock();
        try {
            known.keepAll(more);
        } finally {
            heap.lock().unlock();
        }
    }

    private void step() {
        List<HeapStep.Wanted> wanted = new ArrayList<>();
        while (!left.isEmpty() && wanted.size() < MOST_A_STEP) {
            wanted.add(left.remove());
        }
        HeapNews news = ask(wanted);
        List<HeapNews.Node> large = Stretches.read(heap.port(), heap.id(), news, wanted);
        if (take(wanted, news, large, news.epoch())) {
            left.addAll(withoutRoom(wanted, news));
            return;
        }
        Set<Long> read = new HashSet<>();
        large.forEach(node -> read.add(node.node()));
        wanted.stream().filter(one -> !read.contains(one.node())).forEach(left::add);
        takeLate(large, news.epoch());
    }

    /** Large nodes take long to be read, and other threads go on meanwhile: what has come counts if nobody has changed it since. */
    private void takeLate(List<HeapNews.Node> large, long since) {
        while (!large.isEmpty()) {
            List<HeapStep.Wanted> same = new ArrayList<>();
            large.forEach(node -> same.add(new HeapStep.Wanted(node.node(), node.version())));
            HeapNews news = ask(same);
            Set<Long> changed = new HashSet<>();
            news.nodes().forEach(node -> changed.add(node.node()));
            large.removeIf(node -> changed.contains(node.node())); // it will be wanted again
            if (take(List.of(), news, large, since)) {
                return;
            }
        }
    }

    private HeapNews ask(List<HeapStep.Wanted> wanted) {
        Moment now = heap.now();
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
        heap.keeper().heard(now);
        return news;
    }

    /**
     * Takes in an answer, unless it was overtaken.
     *
     * @param since when large nodes began to be read: what this process has changed later may be missing in them
     */
    private boolean take(List<HeapStep.Wanted> wanted, HeapNews news, List<HeapNews.Node> large, long since) {
        heap.lock().lock();
        try {
            if (news.epoch() < heap.epoch()) {
                return false;
            }
            large.removeIf(node -> {
                Node here = known.node(node.node());
                return here != null && here.given > since;
            });
            left.addAll(arrival.take(wanted, news, large));
            return true;
        } finally {
            heap.lock().unlock();
        }
    }

    /** Arrays that aren't here, and that the answer only tells of since others took its room. */
    private List<HeapStep.Wanted> withoutRoom(List<HeapStep.Wanted> wanted, HeapNews news) {
        Set<Long> told = new HashSet<>();
        for (HeapNews.Node node : news.nodes()) {
            if (node instanceof HeapNews.Told its && its.bytes() <= HeapLimits.INLINE_BYTES) {
                told.add(node.node());
            }
        }
        List<HeapStep.Wanted> again = new ArrayList<>();
        if (!told.isEmpty() && told.size() < news.nodes().size()) {
            heap.lock().lock();
            try {
                for (HeapStep.Wanted one : wanted) {
                    if (told.contains(one.node()) && known.node(one.node()) == null) {
                        again.add(one);
                    }
                }
            } finally {
                heap.lock().unlock();
            }
        }
        return again;
    }

    /** Puts contents in that had to wait for arrays; answers which are still missing. */
    private Set<HeapStep.Wanted> settle(List<HeapStep.Wanted> first) {
        Set<HeapStep.Wanted> missing = new LinkedHashSet<>();
        heap.lock().lock();
        try {
            for (HeapStep.Wanted one : first) {
                Node node = known.node(one.node());
                if (node instanceof ArrayNode || node != null && !arrival.isBehind()) {
                    arrival.settleEarly(node).forEach(number -> missing.add(new HeapStep.Wanted(number, 0)));
                }
            }
        } finally {
            heap.lock().unlock();
        }
        return missing;
    }
}
