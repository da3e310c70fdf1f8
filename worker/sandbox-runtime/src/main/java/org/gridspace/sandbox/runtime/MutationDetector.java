package org.gridspace.sandbox.runtime;

import java.io.OutputStream;
import java.nio.Buffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.Future;
import org.gridspace.graph.FieldReader;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.graph.GraphSnapshot.Change;
import org.gridspace.travel.TaskEnvelope;
import org.gridspace.travel.VariableUse;
import org.gridspace.travel.batch.PackedValues;
import org.gridspace.travel.value.LargeValueCopy;
import org.gridspace.travel.value.LargeValueCopyCache;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether a task modifies its copy of a captured list, an array, a static field or an input element of a
 * {@code map} call. With a thread pool, the program would see such changes; on the grid it does not, so a warning is
 * printed once for each variable. Serves all tasks of a process, and is confined to the task thread.
 */
final class MutationDetector {
    private static final String REMEDY = ", but each task has its own copy, so the program and other tasks do not"
            + " see the change. Return the data as the task's result instead, or"
            + " use a shared object (docs/guides/from-a-thread-pool.md)";

    /** A value with so many objects beyond those that its task has carried is a library's constant, not a copy. */
    private static final int MAX_UNSENT_OBJECTS = 10_000;

    /** The elements of a larger batch share snapshots, because a snapshot takes far more memory than a small element. */
    private static final int MAX_ELEMENT_GROUPS = 256;

    private final GraphSnapshot.Scope libraries;
    private final LargeValueCopyCache stored;
    private final boolean repeatsWarnings;

    /** The labels of the variables that are no longer watched. */
    private final Set<String> settled = new HashSet<>();

    private final List<Watched> watched = new ArrayList<>();

    /** The objects whose fields are watched one by one. */
    private final Set<Object> holders = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The values of the variables, so that a change is blamed on the variable that refers to the object directly. */
    private final Map<Object, VariableUse> values = new IdentityHashMap<>();

    private long maxObjects;

    /** Something that the task may modify, with its initial state. */
    private abstract class Watched implements GraphSnapshot.Scope {
        final String label;
        final VariableUse use;

        /** The stored values that it refers to. They have snapshots of their own. */
        private final List<LargeValueCopy> copies = new ArrayList<>(0);

        @Nullable
        GraphSnapshot snapshot;

        Watched(String label, VariableUse use) {
            this.use = use;
            this.label = label;
        }

        @Override
        public boolean includes(Object object) {
            LargeValueCopy copy = stored.copyWith(object);
            if (copy != null && !copies.contains(copy)) {
                copies.add(copy);
            }
            return copy == null;
        }

        @Override
        public boolean isLibrary(Class<?> type) {
            return libraries.isLibrary(type);
        }

        Change change() {
            Change change = snapshot == null ? Change.NONE : snapshot.change();
            for (LargeValueCopy copy : copies) {
                change = change.or(copy.change());
            }
            return change;
        }

        /** Records the initial state, and returns whether there is anything that can change. */
        abstract boolean start();

        /** Returns whether the program receives the changed objects as part of the task's result. */
        abstract boolean isIn(GraphSnapshot result);
    }

    /** A captured variable or a static field. */
    private final class WatchedField extends Watched {
        private final FieldReader field;
        private final @Nullable Object holder;
        private final @Nullable Object before;

        WatchedField(String label, VariableUse use, FieldReader field, @Nullable Object holder) {
            super(label, use);
            this.field = field;
            this.holder = holder;
            this.before = field.get(holder);
        }

        @Override
        boolean start() {
            if (before != null && !GraphSnapshot.isConstant(before) && canCarryResults(before)) {
                snapshot = GraphSnapshot.of(before, this);
            }
            return snapshot != null || !field.isFinal();
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean includes(Object object) {
            VariableUse direct = object == before ? null : values.get(object);
            return (direct == null || direct.compareTo(use) < 0) && !holders.contains(object) && super.includes(object);
        }

        @Override
        Change change() {
            Object now = field.get(holder);
            if (GraphSnapshot.differ(before, now)) {
                return before == null ? Change.INITIALIZED : Change.DATA; // a field that was null may be a cache
            }
            return super.change();
        }

        @Override
        boolean isIn(GraphSnapshot result) {
            Object now = field.get(holder);
            return now != null && result.contains(now) || holder != null && result.contains(holder);
        }
    }

    /** Some objects of a mapping's batch that share one snapshot. They count as returned if any of them is. */
    private final class WatchedGroup extends Watched {
        private final Object[] objects;

        /** The group that records each object, so that an object which many elements share is recorded only once. */
        private final Map<Object, WatchedGroup> owners;

        WatchedGroup(String label, VariableUse use, Object[] objects, Map<Object, WatchedGroup> owners) {
            super(label, use);
            this.objects = objects;
            this.owners = owners;
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean includes(Object object) {
            WatchedGroup owner = owners.putIfAbsent(object, this);
            return (owner == null || owner == this) && super.includes(object);
        }

        @Override
        boolean start() {
            snapshot = GraphSnapshot.of(objects, this);
            return true;
        }

        @Override
        boolean isIn(GraphSnapshot result) {
            for (Object object : objects) {
                if (result.contains(object)) {
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * @param libraries recognizes the classes of libraries
     * @param repeatsWarnings whether a variable is still watched after a warning about it
     */
    MutationDetector(GraphSnapshot.Scope libraries, LargeValueCopyCache stored, boolean repeatsWarnings) {
        this.repeatsWarnings = repeatsWarnings;
        this.libraries = libraries;
        this.stored = stored;
    }

    /**
     * Forgets the previous task.
     *
     * @param bytes the size of the next task's serialized objects
     */
    void beginTask(long bytes) {
        forget();
        maxObjects = MAX_UNSENT_OBJECTS + 2 * bytes;
    }

    private void forget() {
        if (!watched.isEmpty()) {
            watched.clear();
        }
        if (!values.isEmpty() || !holders.isEmpty()) {
            values.clear();
            holders.clear();
        }
    }

    /**
     * Watches a variable of the task's functions, unless the task has another form in this process.
     *
     * @param path the names of the fields that lead from the task to the variable, each after a slash
     */
    void watchCaptured(String label, VariableUse use, Object task, String path) {
        Object holder = task;
        String[] names = path.split("/", -1);
        for (int i = 1; holder != null && i < names.length; i++) {
            FieldReader field = FieldReader.of(holder.getClass(), names[i]);
            if (field != null && i == names.length - 1) {
                holders.add(holder);
                watch(label, use, field, holder);
                return;
            }
            holder = field == null ? null : field.get(holder);
        }
    }

    /** Watches a field from the call of {@link #start} on. The holder is null for a static field. */
    void watch(String label, VariableUse use, FieldReader field, @Nullable Object holder) {
        WatchedField each = new WatchedField(label, use, field, holder);
        if (each.before != null && !GraphSnapshot.isConstant(each.before) && canCarryResults(each.before)) {
            values.put(each.before, use);
        }
        if (!settled.contains(label)) {
            watched.add(each);
        }
    }

    /** Watches the elements of a mapping's batch. */
    void watchElements(String label, VariableUse use, PackedValues elements) {
        if (!elements.hasObjects() || settled.contains(label)) {
            return;
        }
        List<Object> mutable = new ArrayList<>();
        for (int i = 0; i < elements.size(); i++) {
            Object element = elements.get(i);
            if (element != null && !GraphSnapshot.isConstant(element) && canCarryResults(element)) {
                mutable.add(element);
            }
        }
        Map<Object, WatchedGroup> owners = new IdentityHashMap<>(mutable.size());
        int step = (mutable.size() + MAX_ELEMENT_GROUPS - 1) / MAX_ELEMENT_GROUPS;
        for (int from = 0; from < mutable.size(); from += step) {
            Object[] group =
                    mutable.subList(from, Math.min(mutable.size(), from + step)).toArray();
            watched.add(new WatchedGroup(label, use, group, owners));
        }
    }

    /** Records the state of all watched variables, just before the task runs. */
    void start() {
        for (Iterator<Watched> all = watched.iterator(); all.hasNext(); ) {
            Watched each = all.next();
            if (!each.start()) {
                all.remove();
            } else if (each.snapshot != null && each.snapshot.size() > maxObjects) {
                settled.add(each.label);
            }
        }
    }

    boolean isWatching() {
        return !watched.isEmpty();
    }

    /**
     * Returns the warning to print after the task has finished, or null if there is none. A changed value that is part
     * of the result gets no warning, because the program receives it. Nor does a change that the
     * task's code does not {@linkplain VariableUse#explains explain}, which is taken for the filling of a cache.
     */
    @Nullable
    String changes(@Nullable Object result) {
        GraphSnapshot received = null;
        List<String> changed = new ArrayList<>(0);
        for (Watched each : watched) {
            if (!each.use.explains(each.change())) {
                continue;
            }
            received = received == null ? GraphSnapshot.of(result, libraries) : received;
            if (!each.isIn(received) && (repeatsWarnings ? !changed.contains(each.label) : settled.add(each.label))) {
                changed.add(each.label);
            }
        }
        forget();
        return changed.isEmpty() ? null : TaskEnvelope.CHANGE_WARNING + String.join(" and ", changed) + REMEDY;
    }

    /**
     * Returns whether threads typically pass results to each other through such an object. Iterators and random number
     * generators, for example, do not qualify.
     */
    private static boolean canCarryResults(Object value) {
        return value instanceof Collection
                || value instanceof Map
                || value instanceof CharSequence
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof BitSet
                || value instanceof Appendable
                || value instanceof OutputStream
                || value instanceof Buffer
                || value instanceof StringJoiner
                || value instanceof Optional
                || value instanceof Map.Entry
                || value instanceof Date
                || value instanceof Future
                || value.getClass().getName().endsWith("SummaryStatistics")
                || value.getClass().isHidden()
                || value.getClass().isArray()
                || value.getClass().getName().startsWith("java.util.concurrent.atomic.")
                || value.getClass().getName().startsWith("java.awt.image.")
                || value.getClass().getClassLoader() != null;
    }
}
