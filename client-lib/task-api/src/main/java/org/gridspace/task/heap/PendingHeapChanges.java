package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReference;
import org.jspecify.annotations.Nullable;

/**
 * Collects the changes to shared objects that a thread publishes at one synchronization point, such as a monitor exit.
 * Values are first serialized without the heap lock, because serialization may run the program's code. They are then
 * compared with the last known state in the space. Each instance serves one request (a heap step) and is confined to
 * its thread.
 */
final class PendingHeapChanges {
    private static final int ELEMENTS_PER_PART = 1 << 14;

    private final LocalHeap heap;
    private final UnpublishedNodes unpublished;
    private final List<Candidate> candidates = new ArrayList<>();
    private final Map<LocalNode, List<HeapPart>> written = new LinkedHashMap<>();
    private final List<LocalNode> sent = new ArrayList<>();
    private final List<Runnable> undoActions = new ArrayList<>();
    /** The actions in {@link #undoActions} that apply to writes made by other threads. */
    private final List<Runnable> otherThreadUndoActions = new ArrayList<>();

    private final List<ThreadHeapState> ended = new ArrayList<>();
    /** See {@link HeldValues#onRelease}. */
    private final Map<HeldValues.Field, Boolean> usedValues = new HashMap<>();

    private int encodedNodeCount;

    /**
     * A slot that may have changed.
     *
     * @param base the last known value in the space before the slot was read
     * @param element the array element that was read, if its encoding cannot change
     * @param by the writing thread, if it is not the releasing thread
     * @param must whether the slot must be sent even if it is unchanged
     */
    private record Candidate(
            LocalNode node,
            int at,
            byte[] base,
            byte[] slot,
            @Nullable Object element,
            @Nullable OtherThreadWrites by,
            boolean isOwn,
            boolean must) {}

    PendingHeapChanges(LocalHeap heap, UnpublishedNodes unpublished) {
        this.heap = heap;
        this.unpublished = unpublished;
    }

    /** Returns the states of terminated threads whose remaining writes are included in this release. */
    List<ThreadHeapState> ended() {
        return ended;
    }

    /** Returns whether the changes concern an existing object or array. Cells report their own changes. */
    boolean changesData() {
        return written.keySet().stream()
                .anyMatch(node -> !(node instanceof ObjectNode its && its.object instanceof Cell));
    }

    Map<HeldValues.Field, Boolean> usedValues() {
        return usedValues;
    }

    /** Collects the possible changes of the releasing thread and of all other threads that hold no monitor. */
    void collect(ThreadHeapState state, NodeTable nodeTable, boolean endsSection) {
        List<HeldValues.Field> held = state.heldValues.due(endsSection, state.isInObjectMonitor());
        LentValues lentValues = heap.dirtyMarker().lentValues();
        held.forEach(field -> lentValues.beforeRelease(field.node()));
        List<DirtyFields> own = state.dirtyObjects();
        own.forEach(dirtyFields -> lentValues.beforeRelease(dirtyFields.node));
        List<OtherThreadWrites> otherThreads = new ArrayList<>();
        List<ArrayNode> arrays;
        heap.lock().lock();
        try {
            for (ThreadHeapState other : heap.threads().all()) {
                if (other != state && !other.thread.isAlive()) {
                    ended.add(other);
                }
                if (other != state && other.heldMonitors().isEmpty()) {
                    otherThreads.add(new OtherThreadWrites(other));
                }
            }
            arrays = nodeTable.exposed();
        } finally {
            heap.lock().unlock();
        }
        own.forEach(this::add);
        arrays.forEach(this::add);
        encodeNewNodes();
        held.forEach(field -> addHeld(field, state));
        for (OtherThreadWrites other : otherThreads) {
            other.dirtyObjects().forEach(dirtyFields -> addIfPossible(() -> add(dirtyFields, other)));
        }
    }

    /** Collects the fields that the releasing thread has marked as dirty. */
    private void add(DirtyFields dirtyFields) {
        add(dirtyFields, null);
    }

    private void add(DirtyFields dirtyFields, @Nullable OtherThreadWrites by) {
        ObjectNode node = dirtyFields.node;
        if (!node.published) {
            return; // a new node is written in full
        }
        byte[][] known = heap.resolver().known(node);
        for (int field = 0; field < known.length; field++) {
            boolean isOwn = dirtyFields.thread == Thread.currentThread();
            if (dirtyFields.hasWritten(field) && (isOwn || !dirtyFields.isWriteThrough(field))) {
                byte[] slot = slot(node, field, known[field]);
                candidates.add(new Candidate(
                        node, field, known[field], slot, null, by, isOwn, isOwn && dirtyFields.isWriteThrough(field)));
                if (isOwn && isMutable(node, slot)) {
                    usedValues.put(new HeldValues.Field(node, field), !dirtyFields.isOutsideMonitor);
                    lend(node, field);
                }
            }
        }
    }

    private void lend(ObjectNode node, int field) {
        heap.dirtyMarker().lentValues().onLent(node, field, node.object.fields().sharedField(field));
    }

    /** A cell's value is stored again after each change. */
    private static boolean isMutable(ObjectNode node, byte[] slot) {
        return slot.length > 0 && slot[0] == HeapReference.VALUE && !(node.object instanceof Cell);
    }

    /** Collects a value that the releasing thread has read from its field before an earlier release. */
    private void addHeld(HeldValues.Field field, ThreadHeapState state) {
        ObjectNode node = field.node();
        DirtyFields marked = state.findDirtyFields(node);
        if (node.object.node != node || node.mustReload || marked != null && marked.hasWritten(field.number())) {
            return;
        }
        addIfPossible(() -> {
            byte[] known = heap.resolver().known(node)[field.number()];
            byte[] slot = slot(node, field.number(), known);
            if (isMutable(node, slot) && !heap.slotCodec().areSame(slot, known)) {
                candidates.add(new Candidate(node, field.number(), known, slot, null, null, false, false));
                usedValues.put(field, false);
            }
        });
    }

    /**
     * Collects fields that another, running thread may be using. If they cannot be serialized, that thread publishes them
     * itself later.
     */
    @SuppressWarnings("checkstyle:IllegalCatch")
    private void addIfPossible(Runnable collecting) {
        int before = candidates.size();
        int nodes = unpublished.nodes.size();
        try {
            collecting.run();
            encodeNewNodes();
        } catch (RuntimeException e) { // a collection is being modified, or a value is not serializable
            candidates.subList(before, candidates.size()).clear();
            heap.monitorPublisher().rollBack(unpublished.nodes.subList(nodes, unpublished.nodes.size()));
            encodedNodeCount = nodes;
        }
    }

    /** Collects the elements of a reference array. */
    private void add(ArrayNode node) {
        if (node.copy == null && node.published && node.array() instanceof Object[] array) {
            addElements(node, array, heap.resolver().known(node));
        }
    }

    private void addElements(ArrayNode node, Object[] array, byte[][] known) {
        for (int i = 0; i < array.length; i++) {
            Object element = array[i];
            boolean isFixed = SlotCodec.hasFixedEncoding(element);
            if (!isFixed || !node.isKnownElement(i, element)) {
                byte[] slot = slot(array, element, known[i]);
                candidates.add(new Candidate(node, i, known[i], slot, isFixed ? element : null, null, false, false));
            }
        }
    }

    /** Encodes a field's value. If the value cannot be shared, the exception names the field. */
    private byte[] slot(ObjectNode node, int field, byte[] known) {
        try {
            Object value = node.object.fields().sharedField(field);
            if (node.object instanceof Woven && !(node.object instanceof Cell)) { // the others change under a lock
                ThreadSafeCollections.check(value);
            }
            return heap.slotCodec().write(value, known, unpublished);
        } catch (IllegalArgumentException e) {
            if (node.object instanceof Cell) {
                throw e; // an internal cell, such as that of a GridMap: the field name would not help
            }
            throw new IllegalArgumentException(
                    "field " + FieldList.of(node.object).name(field) + ": " + e.getMessage(), e.getCause());
        }
    }

    /** Encodes an array element. If the element cannot be shared, the exception names the array type. */
    private byte[] slot(Object[] array, @Nullable Object element, byte[] known) {
        try {
            ThreadSafeCollections.check(element);
            return heap.slotCodec().write(element, known, unpublished);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "an element of " + array.getClass().getSimpleName() + ": " + e.getMessage(), e.getCause());
        }
    }

    /** Encodes all new nodes, including those that are discovered in the process. */
    private void encodeNewNodes() {
        for (; encodedNodeCount < unpublished.nodes.size(); encodedNodeCount++) {
            LocalNode node = unpublished.nodes.get(encodedNodeCount);
            if (node instanceof ObjectNode object) {
                for (int field = 0; field < object.known.length; field++) {
                    object.known[field] = slot(object, field, SlotCodec.NULL);
                    if (isMutable(object, object.known[field])) {
                        lend(object, field);
                    }
                }
            } else if (node instanceof ArrayNode array && array.array() instanceof Object[] elements) {
                for (int at = 0; at < elements.length; at++) {
                    array.known[at] = slot(elements, elements[at], SlotCodec.NULL);
                    array.setKnownElement(at, SlotCodec.hasFixedEncoding(elements[at]) ? elements[at] : null);
                }
            }
        }
    }

    /**
     * Returns whether another thread is sending changes to a node of this release. Those changes must arrive first.
     * Requires the heap lock.
     */
    boolean overlapsChangesInFlight(List<ArrayNode> exposed) {
        return candidates.stream().anyMatch(candidate -> candidate.node.sending > 0)
                || exposed.stream().anyMatch(node -> node.sending > 0);
    }

    /** Returns the changes to send and marks their nodes as being sent. Requires the heap lock. */
    List<HeapChange> changes(List<ArrayNode> exposed) {
        for (Candidate candidate : candidates) {
            addIfChanged(candidate);
        }
        for (ArrayNode node : exposed) {
            Object array = node.array();
            if (node.copy != null && array != null && node.published) {
                compare(node, array, node.copy);
            }
        }
        List<HeapChange> changes = new ArrayList<>();
        for (LocalNode node : unpublished.nodes) {
            changes.add(creationOf(node));
            sent.add(node);
        }
        written.forEach((node, parts) -> changes.add(new HeapChange.Written(node.number, parts)));
        sent.addAll(written.keySet());
        for (LocalNode node : sent) {
            node.sending++;
            heap.resolver().onSend(node);
        }
        return changes;
    }

    private void addIfChanged(Candidate candidate) {
        byte[][] known = candidate.node.slots();
        if (known[candidate.at] != candidate.base && !candidate.isOwn) {
            return; // the slot was published or changed remotely after it was read
        } else if (candidate.by != null && candidate.by.hasEntered()) {
            return; // that thread publishes the slot when it exits its monitor
        }
        SlotCodec codec = heap.slotCodec();
        boolean isOther =
                !codec.areSame(candidate.slot, candidate.base) && !codec.areSame(candidate.slot, known[candidate.at]);
        if (isOther || candidate.must) {
            byte[] before = known[candidate.at];
            Runnable undo = () -> known[candidate.at] = before;
            if (candidate.node instanceof ArrayNode array) {
                Runnable restore = array.setKnownElement(candidate.at, candidate.element);
                undo = () -> {
                    known[candidate.at] = before;
                    restore.run();
                };
            } else if (!candidate.isOwn) {
                otherThreadUndoActions.add(undo);
            }
            known[candidate.at] = candidate.slot;
            undoActions.add(undo);
            write(candidate.node, new HeapPart(candidate.at, candidate.slot));
        }
    }

    private void write(LocalNode node, HeapPart part) {
        written.computeIfAbsent(node, unused -> new ArrayList<>()).add(part);
    }

    /**
     * Adds exactly the changed elements of a primitive array, because other processes may change the elements between
     * them.
     */
    private void compare(ArrayNode node, Object array, Object copy) {
        int size = PrimitiveArrays.size(node.type);
        for (int at = PrimitiveArrays.mismatch(array, copy, 0, node.length); at < node.length; ) {
            int end = PrimitiveArrays.match(array, copy, at, Math.min(node.length, at + ELEMENTS_PER_PART));
            byte[] bytes = PrimitiveArrays.bytes(array, at, end);
            byte[] before = PrimitiveArrays.bytes(copy, at, end);
            int from = at;
            PrimitiveArrays.put(bytes, copy, at);
            undoActions.add(() -> PrimitiveArrays.put(before, copy, from));
            write(node, new HeapPart(at * size, bytes));
            at = PrimitiveArrays.mismatch(array, copy, end, node.length);
        }
    }

    private static HeapChange creationOf(LocalNode node) {
        List<HeapPart> parts = new ArrayList<>();
        if (node instanceof ObjectNode object) {
            addSlots(object.known, parts);
            HeapPart claim = CellClaims.first(object);
            if (claim != null) {
                parts.add(claim);
            }
            int length = object.known.length + object.claims.size();
            return new HeapChange.Made(node.number, HeapKind.OBJECT, object.fields.type(), length, parts);
        }
        var array = (ArrayNode) node;
        if (array.copy == null) {
            addSlots(array.known, parts);
            return new HeapChange.Made(node.number, HeapKind.ARRAY, array.type, array.length, parts);
        }
        int size = PrimitiveArrays.size(array.type);
        for (int at = 0; at < array.length; at += ELEMENTS_PER_PART) {
            byte[] bytes = PrimitiveArrays.bytes(array.copy, at, Math.min(array.length, at + ELEMENTS_PER_PART));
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

    /** Records that the space has applied the changes at the given epoch. Requires the heap lock. */
    void done(long epoch) {
        for (LocalNode node : sent) {
            node.sending--;
            node.lastWriteEpoch = epoch;
            node.published = true;
            node.publisher = null;
        }
    }

    /**
     * Restores the previous state after the space has not applied the changes, so that they are sent again now or with
     * the next release. Requires the heap lock.
     */
    void undo() {
        undoActions.forEach(Runnable::run);
        sent.forEach(node -> node.sending--);
    }

    /**
     * Discards the changes after they have, or may have, failed, so that the nodes are reloaded from the space. Writes
     * that other threads made outside monitors are kept. Requires the heap lock.
     */
    void discard() {
        otherThreadUndoActions.forEach(Runnable::run);
        for (LocalNode node : sent) {
            node.sending--;
            if (node.published) {
                node.discard();
            }
        }
        heap.countInvalidation();
    }
}
