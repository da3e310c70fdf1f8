package org.gridspace.task.heap;

import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import org.gridspace.vocabulary.heap.HeapReference;
import org.jspecify.annotations.Nullable;

/**
 * Detects lost changes to the collections and other mutable values that the program has read from shared fields. When
 * another process changes such a value, this process gets a new copy, and a thread that still holds the old one loses its
 * changes. Thread-safe; guarded by the heap lock.
 */
final class LentValues implements Cell.EndAction {
    private final LocalHeap heap;
    private final Map<ObjectNode, Map<Integer, Copies>> fields = new WeakHashMap<>();
    private boolean isRegistered;
    private @Nullable String lostChange;

    /** The copies of one field's value that a thread may hold. They keep no shared object alive. */
    private static final class Copies {
        WeakReference<Object> latest = new WeakReference<>(null);

        /** The oldest replaced copy, which a variable outside a loop holds. */
        @Nullable
        Replaced first;

        @Nullable
        Replaced last;
    }

    /** @param pinned the value again, unless it refers to shared objects */
    @SuppressWarnings("ArrayRecordComponent")
    private record Replaced(
            WeakReference<Object> value, @Nullable Object pinned, byte[] slot) {}

    LentValues(LocalHeap heap) {
        this.heap = heap;
    }

    /** Records that the program may hold a field's mutable value, because it has read or assigned the field, or shared the object. */
    void onLent(ObjectNode node, int field, @Nullable Object value) {
        heap.lock().lock();
        try {
            Copies copies =
                    fields.computeIfAbsent(node, key -> new HashMap<>(2)).computeIfAbsent(field, key -> new Copies());
            if (!copies.latest.refersTo(value)) {
                copies.latest = new WeakReference<>(value);
            }
            if (!isRegistered) {
                isRegistered = true;
                heap.endActions.add(this);
            }
        } finally {
            heap.lock().unlock();
        }
    }

    /** Called before the change of another process is applied to a field. Requires the heap lock. */
    void beforeUpdate(ObjectNode node, int field) {
        Copies copies = fields.getOrDefault(node, Map.of()).get(field);
        Object value = copies == null ? null : valueIfLent(node, field, copies);
        if (copies != null && value != null) {
            check(node, field, copies.last);
            byte[] slot = node.known[field];
            copies.latest.clear();
            var replaced =
                    new Replaced(new WeakReference<>(value), HeapReference.hasReferences(slot) ? null : value, slot);
            if (copies.first == null) {
                copies.first = replaced;
            } else {
                copies.last = replaced;
            }
        }
    }

    /** Refreshes a stale object with a changed value, whose publication could overwrite another change without a trace. */
    void beforeRelease(ObjectNode node) {
        if (node.object.gridspace$old && hasChangedValue(node)) {
            heap.refresher().refresh(node);
        }
    }

    private boolean hasChangedValue(ObjectNode node) {
        heap.lock().lock();
        try {
            return fields.getOrDefault(node, Map.of()).entrySet().stream()
                    .anyMatch(each ->
                            isChanged(valueIfLent(node, each.getKey(), each.getValue()), node.known[each.getKey()]));
        } finally {
            heap.lock().unlock();
        }
    }

    /** A program keeps its copies when its job ends, so only a task also loses the changes that no release has noticed. */
    @Override
    public void run(Consumer<String> warnings) {
        boolean isOfTask = heap.port().isOfTask();
        if (isOfTask) {
            heap.release(List.of(), true);
        }
        String found;
        heap.lock().lock();
        try {
            fields.forEach((node, its) -> its.forEach((field, copies) -> {
                check(node, field, copies.first);
                check(node, field, copies.last);
                if (isOfTask && !heap.threads().isDirty(node, field)) {
                    check(node, field, valueIfLent(node, field, copies), node.known[field]);
                }
            }));
            fields.clear();
            found = lostChange;
            lostChange = null;
        } finally {
            heap.lock().unlock();
        }
        if (found != null) {
            warnings.accept(found);
        }
    }

    /** Returns a field's value if the program has read it, and its last known state is valid. */
    private static @Nullable Object valueIfLent(ObjectNode node, int field, Copies copies) {
        Object value = node.object.fields().sharedField(field);
        byte[] slot = node.known[field];
        boolean isKnown = !node.mustReload && slot.length > 0 && slot[0] == HeapReference.VALUE;
        return isKnown && copies.latest.refersTo(value) ? value : null;
    }

    private void check(ObjectNode node, int field, @Nullable Replaced replaced) {
        if (replaced != null) {
            check(node, field, replaced.value.get(), replaced.slot);
        }
    }

    private void check(ObjectNode node, int field, @Nullable Object value, byte[] slot) {
        if (lostChange == null && value != null && isChanged(value, slot)) {
            lostChange = "changes the " + value.getClass().getSimpleName() + " in the shared field "
                    + node.fields.name(field) + " through an outdated reference, so the change would be lost. Read the"
                    + " field and change the value under one monitor or lock, and do not keep it in a variable beyond"
                    + " that. To take the value over, copy it or set the field to null (docs/guides/shared-objects.md)";
        }
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // runs the program's code, maybe while a thread modifies the value
    private boolean isChanged(@Nullable Object value, byte[] slot) {
        try {
            return value != null && heap.slotCodec().differs(value, slot);
        } catch (RuntimeException e) {
            return false;
        }
    }
}
