package org.gridspace.server.engine;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapStep;

/**
 * A simple process that shares objects: it keeps copies of nodes as the answers tell it to. What it has written itself counts from the answer on that says which
 * change that was; until then it doesn't look at those nodes.
 */
final class HeapProcess {
    final long session;
    /** The monitors that it is in, by node: as if by one thread. */
    final TreeMap<Long, Long> held = new TreeMap<>();

    private final Map<Long, Copy> copies = new HashMap<>();
    private final Map<Long, Integer> underWay = new HashMap<>();
    private long epoch;

    private record Copy(long version, Map<Integer, String> slots) {}

    HeapProcess(long session) {
        this.session = session;
    }

    long epoch() {
        return epoch;
    }

    /** As of which change it has a node, 0 for not at all. */
    long versionOf(long node) {
        Copy copy = copies.get(node);
        return copy == null ? 0 : copy.version();
    }

    /** What it has and believes. */
    Map<Long, Map<Integer, String>> view() {
        var view = new TreeMap<Long, Map<Integer, String>>();
        copies.forEach((node, copy) -> {
            if (!underWay.containsKey(node)) {
                view.put(node, copy.slots());
            }
        });
        return view;
    }

    /** It sends a step. */
    void sends(HeapStep step) {
        step.changes().forEach(change -> underWay.merge(change.node(), 1, Integer::sum));
    }

    /** The step was refused: nothing of it was done. */
    void refused(HeapStep step) {
        step.changes().forEach(change -> arrived(change.node()));
    }

    private void arrived(long node) {
        underWay.merge(node, -1, (before, less) -> before + less == 0 ? null : before + less);
    }

    /** An answer arrives, in whatever order they do. */
    void hears(HeapStep step, HeapNews news) {
        boolean isChange = step.then() instanceof HeapStep.Nothing && news.epoch() > epoch;
        if (news.epoch() >= epoch) {
            take(news);
        }
        for (HeapChange change : step.changes()) {
            arrived(change.node());
            Copy copy = copies.get(change.node());
            boolean follows = isChange && !underWay.containsKey(change.node());
            if (change instanceof HeapChange.Made && follows) {
                copies.put(change.node(), written(Map.of(), change.parts(), news.epoch()));
            } else if (copy != null && follows) {
                copies.put(change.node(), written(copy.slots(), change.parts(), news.epoch()));
            } else {
                copies.remove(change.node());
            }
        }
    }

    private void take(HeapNews news) {
        if (news.all()) {
            copies.clear();
        }
        Set<Long> told = new HashSet<>();
        for (HeapNews.Node node : news.nodes()) {
            if (!told.add(node.node())) {
                throw new AssertionError("a node is told twice");
            }
            Copy copy = copies.remove(node.node());
            if (node instanceof HeapNews.Whole whole) {
                copies.put(node.node(), written(Map.of(), whole.parts(), whole.version()));
            } else if (node instanceof HeapNews.Changed changed && copy != null && copy.version() >= changed.since()) {
                copies.put(node.node(), written(copy.slots(), changed.parts(), changed.version()));
            }
        }
        epoch = news.epoch();
    }

    static Map<Integer, String> written(Map<Integer, String> slots, List<HeapPart> parts) {
        var now = new TreeMap<>(slots);
        for (HeapPart part : parts) {
            now.remove(part.at());
            if (part.bytes().length > 0) {
                now.put(part.at(), new String(part.bytes(), StandardCharsets.ISO_8859_1));
            }
        }
        return now;
    }

    private static Copy written(Map<Integer, String> slots, List<HeapPart> parts, long version) {
        return new Copy(version, written(slots, parts));
    }

    /** The tokens of the monitors that it is in. */
    List<Long> tokens() {
        return new ArrayList<>(held.values());
    }
}
