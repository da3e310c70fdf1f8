package org.gridspace.code;

import java.io.ObjectStreamException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ObjectNumbers;
import org.gridspace.travel.value.StoredPart;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a large object that tasks have captured, together with the blobs that store the object as it was when
 * the snapshot was taken. Thread-safe.
 */
final class LargeValue {
    private static final int MAX_FORMS = 8;

    private final Object root;
    private final GraphSnapshot snapshot;
    private final LargeValueRegistry.Blobs blobs;
    private final Map<LargeValue, Boolean> overlaps = Collections.synchronizedMap(new WeakHashMap<>());
    private final List<StoredForm> forms = new ArrayList<>(); // guarded by this

    /**
     * A blob with the object graph of a value, or of several values that have objects in common.
     *
     * @param written the hooks with which the graph was written
     */
    record StoredForm(List<LargeValue> group, CountedBlob blob, ObjectNumbers numbers, TaskWriteHooks written) {
        /**
         * Returns the reference to an object in the blob, or null if the task is to contain the object itself.
         *
         * @param all the task's forms. Equal values have the same blob, but each needs a copy of its own
         */
        @Nullable
        StoredPart partFor(Object object, List<StoredForm> all) {
            int number = numbers.of(object);
            if (number < 0
                    || GraphSnapshot.isConstant(object) && group.stream().noneMatch(value -> value.contains(object))) {
                return null;
            }
            int copy = 0;
            for (int i = 0; all.get(i).blob() != blob; i++) {
                copy += all.get(i).blob().name().equals(blob.name()) ? 1 : 0;
            }
            return new StoredPart(blob.name(), copy, number);
        }
    }

    LargeValue(Object root, GraphSnapshot snapshot, LargeValueRegistry.Blobs blobs) {
        this.root = root;
        this.snapshot = snapshot;
        this.blobs = blobs;
    }

    Object root() {
        return root;
    }

    boolean isUnchanged() {
        return snapshot.change() == GraphSnapshot.Change.NONE;
    }

    @SuppressWarnings("ReferenceEquality")
    boolean contains(Object object) {
        return object == root || snapshot.contains(object);
    }

    boolean overlaps(LargeValue other) {
        return overlaps.computeIfAbsent(other, unused -> snapshot.overlaps(other.snapshot));
    }

    /**
     * Returns a stored form that suits a task, and stores one if necessary. The caller must release its blob.
     *
     * @param group this value, followed by the task's other values that have objects in common with it
     * @param task the hooks with which the task has been written
     * @return null if the values have to be sent with the task
     */
    synchronized @Nullable StoredForm retainForm(List<LargeValue> group, TaskWriteHooks task) {
        for (StoredForm form : forms) {
            if (form.group().equals(group)
                    && task.canUse(form.written(), form.numbers())
                    && form.blob().tryRetain()) {
                return form;
            }
        }
        StoredForm form = store(group, task.forStoredValue());
        if (form != null) {
            if (forms.size() == MAX_FORMS) {
                blobs.release(forms.remove(0).blob());
            }
            forms.add(form);
        }
        return form;
    }

    private @Nullable StoredForm store(List<LargeValue> group, TaskWriteHooks hooks) {
        Object[] roots = group.stream().map(LargeValue::root).toArray();

        var numbers = new AtomicReference<@Nullable ObjectNumbers>();
        CountedBlob blob = blobs.store(out -> {
            try {
                numbers.set(ObjectGraph.writeNumbered(roots, out, hooks));
            } catch (ObjectStreamException e) {
                numbers.set(null); // In the task, an enclosing object may be able to omit what cannot be sent.
            }
        });
        ObjectNumbers written = numbers.get();
        if (written == null) {
            blobs.release(blob);
            blob.release();
            return null;
        }
        return new StoredForm(List.copyOf(group), blob, written, hooks);
    }
}
