package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapPart;
import org.jspecify.annotations.Nullable;

/**
 * What a thread gives up: first values are made bytes, which may run code of the program's and so is done without the heap's lock; then they are compared with what the space
 * has. For one step, confined to its thread.
 */
final class Release {
    private static final int ZEROS = 1 << 14;

    private final Heap heap;
    private final Newcomers newcomers;
    private final List<Draft> drafts = new ArrayList<>();
    private final Map<Node, List<HeapPart>> written = new LinkedHashMap<>();
    private final List<Node> sent = new ArrayList<>();
    private final List<Runnable> steps = new ArrayList<>();
    /** Those of {@link #steps} that undo what other threads have written. */
    private final List<Runnable> others = new ArrayList<>();

    private final List<Turn> ended = new ArrayList<>();
    private int looked;

    /**
     * A slot that may have changed.
     *
     * @param base what the space had in it before it was looked at
     * @param element what was found there, if it can't change by itself
     * @param by who wrote it if it wasn't the thread itself
     * @param must whether it's to be sent even if it's the same
     */
    private record Draft(
            Node node,
            int at,
            byte[] base,
            byte[] slot,
            @Nullable Object element,
            @Nullable Bystander by,
            boolean isOwn,
            boolean must) {}

    Release(Heap heap, Newcomers newcomers) {
        this.heap = heap;
        this.newcomers = newcomers;
    }

    /** Turns of threads that are no more: whatever they have left is in this. */
    List<Turn> ended() {
        return ended;
    }

    /** Looks at what the thread may have changed, and others that are in no monitor. */
    void gather(Turn turn, Known known) {
        List<Touch> own;
        List<Bystander> bystanders = new ArrayList<>();
        List<ArrayNode> arrays;
        heap.lock().lock();
        try {
            own = turn.touches();
            for (Turn other : heap.turns().all()) {
                if (other != turn && !other.thread.isAlive()) {
                    ended.add(other);
                }
                if (other != turn && other.inside().isEmpty()) {
                    bystanders.add(new Bystander(other));
                }
            }
            arrays = known.lent();
        } finally {
            heap.lock().unlock();
        }
        own.forEach(this::add);
        arrays.forEach(this::add);
        addNewcomers();
        bystanders.forEach(other -> other.touches().forEach(touch -> addOther(touch, other)));
    }

    /** Fields that the thread has marked. */
    private void add(Touch touch) {
        add(touch, null);
    }

    private void add(Touch touch, @Nullable Bystander by) {
        ObjectNode node = touch.node;
        if (!node.made) {
            return; // a newcomer, all of which is written
        }
        byte[][] known = heap.numbers().known(node);
        for (int field = 0; field < known.length; field++) {
            boolean isOwn = touch.thread == Thread.currentThread();
            if (touch.hasWritten(field) && (isOwn || !touch.isThrough(field))) {
                byte[] slot = slot(node, field);
                drafts.add(
                        new Draft(node, field, known[field], slot, null, by, isOwn, isOwn && touch.isThrough(field)));
            }
        }
    }

    /** As {@link #add(Touch)}, of a thread that goes on meanwhile: what it is in the midst of it gives up itself. */
    @SuppressWarnings("checkstyle:IllegalCatch")
    private void addOther(Touch touch, Bystander by) {
        int before = drafts.size();
        int nodes = newcomers.nodes.size();
        try {
            add(touch, by);
            addNewcomers();
        } catch (RuntimeException e) { // a collection that is being changed, or what can't travel
            drafts.subList(before, drafts.size()).clear();
            heap.newMonitors().takeBack(newcomers.nodes.subList(nodes, newcomers.nodes.size()));
            looked = nodes;
        }
    }

    /** Elements of an array that isn't of primitives. */
    private void add(ArrayNode node) {
        if (node.copy == null && node.made && node.array() instanceof Object[] array) {
            addElements(node, array, heap.numbers().known(node));
        }
    }

    private void addElements(ArrayNode node, Object[] array, byte[][] known) {
        for (int i = 0; i < array.length; i++) {
            Object element = array[i];
            boolean isFixed = Slots.isFixed(element);
            if (!isFixed || !node.had(i, element)) {
                byte[] slot = slot(array, element);
                drafts.add(new Draft(node, i, known[i], slot, isFixed ? element : null, null, false, false));
            }
        }
    }

    /** What is in a field; if that can't be shared, the message names it. */
    private byte[] slot(ObjectNode node, int field) {
        try {
            return heap.slots().write(node.object.fields().sharedField(field), newcomers);
        } catch (IllegalArgumentException e) {
            if (node.object instanceof Cell) {
                throw e; // of the grid's own, such as a map
            }
            throw new IllegalArgumentException(
                    "field " + FieldList.of(node.object).name(field) + ": " + e.getMessage(), e.getCause());
        }
    }

    /** The same of an array's element. */
    private byte[] slot(Object[] array, @Nullable Object element) {
        try {
            return heap.slots().write(element, newcomers);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "an element of " + array.getClass().getSimpleName() + ": " + e.getMessage(), e.getCause());
        }
    }

    /** Whatever newcomers refer to, until there are no more. */
    private void addNewcomers() {
        for (; looked < newcomers.nodes.size(); looked++) {
            Node node = newcomers.nodes.get(looked);
            if (node instanceof ObjectNode object) {
                for (int field = 0; field < object.known.length; field++) {
                    object.known[field] = slot(object, field);
                }
            } else if (node instanceof ArrayNode array && array.array() instanceof Object[] elements) {
                for (int at = 0; at < elements.length; at++) {
                    array.known[at] = slot(elements, elements[at]);
                    array.has(at, Slots.isFixed(elements[at]) ? elements[at] : null);
                }
            }
        }
    }

    /**
     * Whether another thread is sending some of what this one gives up, or something later than that: it has to have arrived first. Under the heap's lock.
     */
    boolean meetsOthers(List<ArrayNode> lent) {
        return drafts.stream().anyMatch(draft -> draft.node.sending > 0)
                || lent.stream().anyMatch(node -> node.sending > 0);
    }

    /** What is to be sent. Under the heap's lock; from here on the nodes count as sent. */
    List<HeapChange> changes(List<ArrayNode> lent) {
        for (Draft draft : drafts) {
            settle(draft);
        }
        for (ArrayNode node : lent) {
            Object array = node.array();
            if (node.copy != null && array != null && node.made) {
                compare(node, array, node.copy);
            }
        }
        List<HeapChange> changes = new ArrayList<>();
        for (Node node : newcomers.nodes) {
            changes.add(made(node));
            sent.add(node);
        }
        written.forEach((node, parts) -> changes.add(new HeapChange.Written(node.number, parts)));
        sent.addAll(written.keySet());
        for (Node node : sent) {
            node.sending++;
            heap.numbers().sends(node);
        }
        return changes;
    }

    private void settle(Draft draft) {
        byte[][] known = draft.node.slots();
        if (known[draft.at] != draft.base && !draft.isOwn) {
            return; // it was given up, or changed by others, since it was looked at
        } else if (draft.by != null && draft.by.hasEntered()) {
            return; // that thread gives it up when it leaves
        }
        boolean isOther = !Arrays.equals(draft.slot, draft.base) && !Arrays.equals(draft.slot, known[draft.at]);
        if (isOther || draft.must) {
            byte[] before = known[draft.at];
            Runnable undo = () -> known[draft.at] = before;
            if (draft.node instanceof ArrayNode array) {
                Runnable restore = array.has(draft.at, draft.element);
                undo = () -> {
                    known[draft.at] = before;
                    restore.run();
                };
            } else if (!draft.isOwn) {
                others.add(undo);
            }
            known[draft.at] = draft.slot;
            steps.add(undo);
            write(draft.node, new HeapPart(draft.at, draft.slot));
        }
    }

    private void write(Node node, HeapPart part) {
        written.computeIfAbsent(node, its -> new ArrayList<>()).add(part);
    }

    /** Exactly the elements that have changed: those between them may be changed by others. */
    private void compare(ArrayNode node, Object array, Object copy) {
        int size = Blocks.size(node.type);
        for (int at = Blocks.mismatch(array, copy, 0, node.length); at < node.length; ) {
            int end = Blocks.match(array, copy, at, Math.min(node.length, at + ZEROS));
            byte[] bytes = Blocks.bytes(array, at, end);
            byte[] before = Blocks.bytes(copy, at, end);
            int from = at;
            Blocks.put(bytes, copy, at);
            steps.add(() -> Blocks.put(before, copy, from));
            write(node, new HeapPart(at * size, bytes));
            at = Blocks.mismatch(array, copy, end, node.length);
        }
    }

    private static HeapChange made(Node node) {
        List<HeapPart> parts = new ArrayList<>();
        if (node instanceof ObjectNode object) {
            addSlots(object.known, parts);
            return new HeapChange.Made(node.number, HeapKind.OBJECT, object.fields.type(), object.known.length, parts);
        }
        var array = (ArrayNode) node;
        if (array.copy == null) {
            addSlots(array.known, parts);
            return new HeapChange.Made(node.number, HeapKind.ARRAY, array.type, array.length, parts);
        }
        int size = Blocks.size(array.type);
        for (int at = 0; at < array.length; at += ZEROS) {
            byte[] bytes = Blocks.bytes(array.copy, at, Math.min(array.length, at + ZEROS));
            if (!isZero(bytes)) {
                parts.add(new HeapPart(at * size, bytes));
            }
        }
        return new HeapChange.Made(
                node.number, HeapKind.BLOCK, array.type, Math.multiplyExact(array.length, size), parts);
    }

    private static void addSlots(byte[][] slots, List<HeapPart> parts) {
        for (int i = 0; i < slots.length; i++) {
            if (slots[i].length > 0) {
                parts.add(new HeapPart(i, slots[i]));
            }
        }
    }

    private static boolean isZero(byte[] bytes) {
        for (byte one : bytes) {
            if (one != 0) {
                return false;
            }
        }
        return true;
    }

    /** The space has done it, and that was its last change then. Under the heap's lock. */
    void done(long epoch) {
        for (Node node : sent) {
            node.sending--;
            node.given = epoch;
            node.made = true;
            node.giver = null;
        }
    }

    /** The space has not done it, and it is to be tried again, now or with whatever is given up next. Under the heap's lock. */
    void undo() {
        steps.forEach(Runnable::run);
        sent.forEach(node -> node.sending--);
    }

    /** The space has not done it, or maybe not: what it has counts, but for what other threads have written outside of monitors. Under the heap's lock. */
    void discard() {
        others.forEach(Runnable::run);
        for (Node node : sent) {
            node.sending--;
            if (node.made) {
                node.discard();
            }
        }
        heap.countArrival();
    }
}
