package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReference;

/**
 * Splits a set of heap changes that is too large for one request (a heap step) into several steps. The steps first
 * create all new nodes, then fill them, and then modify existing nodes, with the smallest changes last. Other processes
 * therefore never see an incomplete new node. In the meantime, a temporary object refers to the new arrays so that they
 * are not garbage collected. Confined to one thread.
 */
final class ChangeSplitter {
    private static final long MAX_BYTES = HeapLimits.STEP_BYTES;

    private static final int MAX_CHANGES = HeapLimits.ITEMS / 2;
    /** Upper bound on the encoded size of a change, excluding its type and parts. */
    private static final int CHANGE_BYTES = 32;

    private final List<List<HeapChange>> steps = new ArrayList<>();
    private List<HeapChange> step = new ArrayList<>();
    private long bytes;

    private ChangeSplitter() {}

    /**
     * Returns the changes of each step in order. There is at least one step.
     *
     * @param scaffold a positive random node number for the temporary object that refers to the new arrays
     */
    static List<List<HeapChange>> of(List<HeapChange> changes, long scaffold) {
        long all = changes.stream().mapToLong(ChangeSplitter::size).sum();
        if (all <= MAX_BYTES && changes.size() <= MAX_CHANGES) {
            return List.of(changes);
        }
        var splitter = new ChangeSplitter();
        List<HeapChange.Made> made = new ArrayList<>();
        List<HeapChange> written = new ArrayList<>();
        for (HeapChange change : changes) {
            if (change instanceof HeapChange.Made creation) {
                made.add(creation);
            } else {
                written.add(change);
            }
        }
        written.sort(Comparator.comparingLong(change -> -size(change)));
        if (!made.isEmpty()) {
            splitter.createNodes(made, scaffold);
        }
        made.forEach(splitter::fill);
        written.forEach(splitter::fill);
        if (!made.isEmpty()) {
            splitter.add(new HeapChange.Written(scaffold, List.of(new HeapPart(0, SlotCodec.NULL))));
        }
        splitter.finishStep();
        return splitter.steps;
    }

    private static long size(HeapChange change) {
        long size = CHANGE_BYTES
                + (change instanceof HeapChange.Made made ? made.type().length() : 0);
        for (HeapPart part : change.parts()) {
            size += size(part);
        }
        return size;
    }

    private static long size(HeapPart part) {
        return HeapLimits.SLOT_BYTES + part.bytes().length;
    }

    /** Creates all new nodes without contents, and the scaffold object, which refers to a list of all new arrays. */
    private void createNodes(List<HeapChange.Made> nodes, long scaffold) {
        long list = -scaffold;
        int arrays = (int) nodes.stream().filter(ChangeSplitter::isArray).count();
        int at = 0;
        for (int from = 0; from < nodes.size(); from += MAX_CHANGES / 2) {
            List<HeapPart> references = new ArrayList<>();
            for (HeapChange.Made node : nodes.subList(from, Math.min(nodes.size(), from + MAX_CHANGES / 2))) {
                add(new HeapChange.Made(node.node(), node.kind(), node.type(), node.length(), List.of()));
                if (isArray(node)) {
                    references.add(new HeapPart(at++, HeapReference.toArray(node.node())));
                }
            }
            if (from == 0) {
                var toList = new HeapPart(0, HeapReference.toArray(list));
                add(new HeapChange.Made(scaffold, HeapKind.OBJECT, "", 1, List.of(toList)));
                add(new HeapChange.Made(list, HeapKind.ARRAY, Object[].class.getName(), arrays, references));
            } else {
                add(new HeapChange.Written(list, references));
            }
            finishStep();
        }
    }

    private static boolean isArray(HeapChange.Made node) {
        return node.kind() != HeapKind.OBJECT;
    }

    /** Writes the contents of an existing node, using as many steps as necessary. */
    private void fill(HeapChange node) {
        List<HeapPart> parts = new ArrayList<>();
        long sum = CHANGE_BYTES;
        for (HeapPart part : node.parts()) {
            if (bytes + sum + size(part) > MAX_BYTES && !(parts.isEmpty() && step.isEmpty())) {
                if (!parts.isEmpty()) {
                    add(new HeapChange.Written(node.node(), parts));
                }
                finishStep();
                parts = new ArrayList<>();
                sum = CHANGE_BYTES;
            }
            parts.add(part);
            sum += size(part);
        }
        if (!parts.isEmpty()) {
            add(new HeapChange.Written(node.node(), parts));
        }
    }

    private void add(HeapChange change) {
        step.add(change);
        bytes += size(change);
        if (step.size() >= MAX_CHANGES) {
            finishStep();
        }
    }

    private void finishStep() {
        if (!step.isEmpty()) {
            steps.add(step);
            step = new ArrayList<>();
            bytes = 0;
        }
    }
}
