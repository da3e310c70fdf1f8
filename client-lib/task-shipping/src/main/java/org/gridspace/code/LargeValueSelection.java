package org.gridspace.code;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.graph.WriteHooks;
import org.gridspace.travel.TaskEnvelope;
import org.jspecify.annotations.Nullable;

/**
 * Selects the large objects of one task that are sent separately as blobs, and replaces them with references while the
 * task is serialized. A trial serialization first finds the large values that the job already knows, and measures all
 * other objects. If there are any large values, the task is serialized again with references into their blobs. Confined
 * to one thread.
 */
final class LargeValueSelection implements GraphSnapshot.Scope {
    /** An object that no task has held before is stored only from this size, because it may never be used again. */
    private static final long MIN_NEW_BYTES = 4 << 20;

    /** Any other large object is stored once tasks have carried this much of it. */
    private static final long MIN_CARRIED_BYTES = 512 << 10;

    private static final int MAX_SPLIT = 16;
    private static final int MAX_VALUES = 64;

    private final LargeValueRegistry known;
    private final ClassShippingRules rules;
    private final List<LargeValue> selected = new ArrayList<>();

    /** The values that this submission has found unchanged or has added, by their roots. */
    private final Map<Object, LargeValue> current = new IdentityHashMap<>(2);

    /** Identifies the submission without keeping its values alive. */
    private final Object submission = new Object();

    /** The large objects of the trial whose holders have not been reported yet. */
    private final List<Node> pending = new ArrayList<>();

    /**
     * An object whose serialized form is large, with the large objects that it holds.
     *
     * @param bytes the size, with that of the objects that were first reached through it
     * @param isPlain whether its children are the contents of its fields, and not objects made for serialization
     * @param carriedBytes see {@link LargeValueRegistry#recordCarried}
     * @param holdsRepeated whether an earlier task has held one of its descendants
     * @param pieces the number of values into which it is better split, so that a change to one does not send the
     *     others; 0 if it is better kept whole
     */
    private record Node(
            Object object,
            int depth,
            long bytes,
            boolean isPlain,
            long carriedBytes,
            boolean holdsRepeated,
            int pieces,
            List<Node> children) {
        boolean isRepeated() {
            return carriedBytes > 0;
        }
    }

    LargeValueSelection(LargeValueRegistry known, ClassShippingRules rules) {
        this.known = known;
        this.rules = rules;
    }

    @Override
    public boolean isLibrary(Class<?> type) {
        return !type.isHidden() && !rules.isProgram(type);
    }

    /** Starts a trial. A submission has several if its task is of a new kind. */
    void beginTrial() {
        selected.clear();
        pending.clear();
    }

    /** Returns whether an object that the trial has reached is part of a selected value, and need not be written. */
    boolean covers(Object object) {
        for (int i = 0; i < selected.size(); i++) {
            if (selected.get(i).contains(object)) {
                return true;
            }
        }
        if (known.isEmpty() || selected.size() >= MAX_VALUES) {
            return false;
        }
        LargeValue value = current.containsKey(object) ? current.get(object) : known.findUnchanged(object);
        if (value != null) {
            add(value);
        }
        return value != null;
    }

    private void add(LargeValue value) {
        current.put(value.root(), value);
        selected.add(value);
    }

    /** Receives the reports of {@link WriteHooks#onLarge} during the trial. */
    void onLarge(Object object, int depth, long bytes, boolean isPlain) {
        int first = pending.size();
        while (first > 0 && pending.get(first - 1).depth() > depth) {
            first--;
        }
        List<Node> below = pending.subList(first, pending.size());
        List<Node> children = List.copyOf(below);
        below.clear();
        boolean holdsRepeated = children.stream().anyMatch(child -> child.isRepeated() || child.holdsRepeated());
        long carried = known.recordCarried(object, bytes, submission);
        long ownBytes = bytes - children.stream().mapToLong(Node::bytes).sum();
        int pieces =
                children.stream().mapToInt(child -> Math.max(1, child.pieces())).sum();
        boolean isWrapper = holdsRepeated && carried == 0 || isPlain && ownBytes < WriteHooks.LARGE_BYTES;
        pending.add(new Node(
                object,
                depth,
                bytes,
                isPlain,
                carried,
                holdsRepeated,
                isWrapper && pieces <= MAX_SPLIT ? pieces : 0,
                children));
    }

    /**
     * Selects among the large objects of the trial.
     *
     * @param isFrame recognizes the objects that belong to the task itself and are never stored
     */
    void endTrial(Predicate<Object> isFrame) {
        if (!pending.isEmpty()) {
            int before = selected.size();
            pending.forEach(node -> select(node, isFrame, true, false));
            if (selected.size() > before) {
                known.trim(selected);
            }
        }
    }

    /**
     * @param isLasting whether the object is known not to have been made for this serialization only
     * @param isPartOfStored whether to store the object whatever its size, for example because it is a part of one that
     *     would have been stored if it had not been split
     */
    private void select(Node node, Predicate<Object> isFrame, boolean isLasting, boolean isPartOfStored) {
        if (selected.size() >= MAX_VALUES || selected.stream().anyMatch(value -> value.contains(node.object()))) {
            return;
        }
        if (node.object().getClass().isHidden()) { // A lambda, whose only child is an array of its captured values.
            node.children().forEach(captured -> selectChildren(captured, isFrame, isLasting, isPartOfStored));
            return;
        }
        if (isStaticField(node.object())) { // Its value outlives the task, and every subtask would carry it too.
            selectChildren(node, isFrame, isLasting, true);
            return;
        }
        boolean isWorthStoring = !isFrame.test(node.object())
                && (node.carriedBytes() >= MIN_CARRIED_BYTES
                        || isLasting && (isPartOfStored || node.bytes() >= MIN_NEW_BYTES));
        boolean isSplit = node.pieces() > 0;
        LargeValue value = isWorthStoring && !isSplit
                ? known.add(node.object(), this, node.bytes(), node.isRepeated(), selected)
                : null;
        if (value == null) {
            selectChildren(node, isFrame, isLasting, isWorthStoring && isSplit && !node.holdsRepeated());
        } else {
            add(value);
        }
    }

    private static boolean isStaticField(Object object) {
        return object instanceof Object[] field && field.length > 0 && TaskEnvelope.FIELD.equals(field[0]);
    }

    private void selectChildren(Node node, Predicate<Object> isFrame, boolean isLasting, boolean isPartOfStored) {
        for (Node child : node.children()) {
            select(child, isFrame, isLasting && node.isPlain(), isPartOfStored);
        }
    }

    boolean isEmpty() {
        return selected.isEmpty();
    }

    /**
     * Stores the selected values unless they are stored already, and keeps their blobs until the task has finished.
     *
     * @param trial the hooks of the trial
     */
    List<LargeValue.StoredForm> store(TaskWriteHooks trial, BlobStore task) {
        List<LargeValue.StoredForm> forms = new ArrayList<>();
        for (List<LargeValue> group : groups()) {
            LargeValue.@Nullable StoredForm form = group.get(0).retainForm(group, trial);
            if (form != null) {
                task.keep(form.blob());
                forms.add(form);
            }
        }
        return forms;
    }

    /** Groups the values that have objects in common. They are stored together, so that each object stays one object. */
    private List<List<LargeValue>> groups() {
        List<LargeValue> left = new ArrayList<>(selected);
        for (LargeValue value : selected) {
            if (left.stream().anyMatch(other -> !other.equals(value) && other.contains(value.root()))) {
                left.remove(value);
            }
        }
        List<List<LargeValue>> groups = new ArrayList<>();
        while (!left.isEmpty()) {
            List<LargeValue> group = new ArrayList<>(List.of(left.remove(0)));
            for (int i = 0; i < group.size(); i++) {
                List<LargeValue> overlapping =
                        left.stream().filter(group.get(i)::overlaps).toList();
                group.addAll(overlapping);
                left.removeAll(overlapping);
            }
            groups.add(group);
        }
        return groups;
    }
}
