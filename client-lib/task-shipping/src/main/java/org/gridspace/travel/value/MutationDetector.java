package org.gridspace.travel.value;

import java.io.OutputStream;
import java.nio.Buffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Lock;
import org.gridspace.graph.FieldReader;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.graph.GraphSnapshot.Change;
import org.gridspace.graph.TaskRandomSeeder;
import org.gridspace.travel.TaskEnvelope;
import org.gridspace.travel.VariableUse;
import org.gridspace.travel.batch.MapBatch;
import org.gridspace.travel.batch.PackedValues;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether a task modifies its copy of a captured list, an array, a static field, a broadcast value or an input
 * element of a {@code map} call. With a thread pool, the program would see such changes; on the grid it does not, so the
 * task must fail. Serves successive tasks, and is confined to their thread.
 */
public final class MutationDetector {
    /** A marker file in the jar of a job whose tasks may change their copies. */
    public static final String ALLOWED_FILE = "META-INF/gridspace/allow-local-changes";

    /** The start of the message about a task that changes its copy of a value. */
    public static final String CHANGES = "This task changes ";

    private static final String OPTION = " set the job option allowLocalChanges() (docs/guides/captured-values.md)";

    private static final String REMEDY =
            ", but each task has its own copy, so the change would be lost. Return the data"
                    + " as the task's result, or share it in a GridAtomicLong, a GridMap or a SharedObject. If the value is only"
                    + " a cache or scratch space, create it in the task or with perProcess, or" + OPTION;

    private static final String BROADCAST_REMEDY =
            ", or an earlier task of its process has done so. Each process has its"
                    + " own copy, so results would depend on where tasks run. Change a copy of the value, keep a cache in"
                    + " perProcess, or" + OPTION;

    /** A value with so many objects beyond those that its task has carried is a library's constant, not a copy. */
    private static final int MAX_UNSENT_OBJECTS = 10_000;

    /** The elements of a larger batch share snapshots, because a snapshot takes far more memory than a small element. */
    private static final int MAX_ELEMENT_GROUPS = 256;

    private final GraphSnapshot.Scope libraries;
    private final @Nullable LargeValueCopyCache stored;

    /** The labels of the variables that are no longer watched. */
    private final Set<String> settled = new HashSet<>();

    private final List<Watched> watched = new ArrayList<>();

    /** The objects that no snapshot records, because their fields are watched one by one, or they are no copies. */
    private final Set<Object> holders = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The values of the variables, so that a change is blamed on the variable that refers to the object directly. */
    private final Map<Object, VariableUse> values = new IdentityHashMap<>();

    /** The variables that hold the supplier of a broadcast value, by the value's ID. */
    private final Map<UUID, Watched> suppliers = new HashMap<>();

    private long maxObjects = Long.MAX_VALUE;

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
            if (holders.contains(object)) {
                return false;
            }
            LargeValueCopy copy = stored == null ? null : stored.copyWith(object);
            if (copy != null && !copies.contains(copy)) {
                copies.add(copy);
            }
            return copy == null && libraries.includes(object);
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
            if (before != null && canCarryResults(before, use)) {
                snapshot = GraphSnapshot.of(before, this);
            }
            return snapshot != null || !field.isFinal();
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean includes(Object object) {
            VariableUse direct = object == before ? null : values.get(object);
            return (direct == null || !direct.covers(use)) && super.includes(object);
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
            if ((now instanceof Appendable || now instanceof StringJoiner)
                    && (holder == null || holder.getClass().isHidden())) {
                return false; // a lambda that only appends also returns the value, without meaning to
            }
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
     * @param stored the copies of large values; null if the tasks get none
     */
    public MutationDetector(GraphSnapshot.Scope libraries, @Nullable LargeValueCopyCache stored) {
        this.libraries = libraries;
        this.stored = stored;
    }

    /** Returns a detector that has recorded the values of a subtask which its parent is about to run. */
    public static MutationDetector ofSubtask(Object subtask, GraphSnapshot.Scope libraries) {
        var detector = new MutationDetector(libraries, null);
        detector.watchSubtask(subtask);
        detector.start();
        return detector;
    }

    /**
     * Forgets the previous task.
     *
     * @param bytes the size of the next task's serialized objects
     */
    public void beginTask(long bytes) {
        forget();
        maxObjects = MAX_UNSENT_OBJECTS + 2 * bytes;
    }

    private void forget() {
        if (!watched.isEmpty()) {
            watched.clear();
        }
        if (!values.isEmpty() || !holders.isEmpty() || !suppliers.isEmpty()) {
            suppliers.clear();
            values.clear();
            holders.clear();
        }
    }

    /**
     * Watches the variables that a task holds, which are all except static fields.
     *
     * @param variables in the layout of {@link TaskEnvelope#body}
     */
    public void watchTask(Object task, String[] variables) {
        for (int i = 0; i < variables.length; i += 3) {
            String place = variables[i];
            VariableUse use = VariableUse.valueOf(variables[i + 1]);
            if (place.startsWith("/")) {
                watchCaptured(variables[i + 2], use, task, place);
            } else if (place.equals(TaskEnvelope.ELEMENTS) && task instanceof MapBatch batch) {
                watchElements(variables[i + 2], use, batch.elements());
            }
        }
    }

    /** Watches the fields of a subtask. No analysis says how its code uses them, so only changes to data count. */
    public void watchSubtask(Object subtask) {
        Class<?> type = subtask.getClass();
        List<FieldReader> fields = FieldReader.instanceFields(type);
        for (int i = 0; i < fields.size(); i++) {
            FieldReader field = fields.get(i);
            if (!field.isFinal() || !GraphSnapshot.isConstant(field.get(subtask))) {
                String name = type.isHidden()
                        ? "the captured " + field.field().getType().getSimpleName() + " number " + (i + 1)
                        : "`" + field.name().replace("val$", "") + "`";
                String home = (type.isHidden() ? type.getNestHost() : type).getName();
                watch(name + " of a subtask in " + home, VariableUse.QUERY, field, subtask);
            }
        }
    }

    /**
     * Watches a variable of the task's functions, unless the task has another form in this process.
     *
     * @param path the names of the fields that lead from the task to the variable, each after a slash
     */
    private void watchCaptured(String label, VariableUse use, Object task, String path) {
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
    public void watch(String label, VariableUse use, FieldReader field, @Nullable Object holder) {
        if (holder != null && GraphSnapshot.isShared(holder)) {
            return;
        }
        WatchedField each = new WatchedField(label, use, field, holder);
        if (each.before instanceof ProcessValue supplier) {
            suppliers.put(supplier.id(), each);
        }
        if (each.before != null && canCarryResults(each.before, use)) {
            values.put(each.before, use);
        }
        if (!settled.contains(label)) {
            watched.add(each);
        }
    }

    /** Leaves out an object that the task shares with its program, so that a change to it is not lost. */
    public void ignore(Object original) {
        holders.add(original);
    }

    /** Watches the elements of a mapping's batch. */
    private void watchElements(String label, VariableUse use, PackedValues elements) {
        if (!elements.hasObjects() || settled.contains(label)) {
            return;
        }
        List<Object> mutable = new ArrayList<>();
        for (int i = 0; i < elements.size(); i++) {
            Object element = elements.get(i);
            if (element != null && canCarryResults(element, use)) {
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
    public void start() {
        for (Iterator<Watched> all = watched.iterator(); all.hasNext(); ) {
            if (!all.next().start()) {
                all.remove();
            }
        }
    }

    public boolean isWatching() {
        return !watched.isEmpty();
    }

    /**
     * Returns why a task that has returned must fail, or null if it has lost no change. The {@linkplain
     * LargeValueCopyCache#endTask stored values} must have been compared before.
     */
    public @Nullable String changes(@Nullable Object result, GeneratorCopies generators, PerProcessValueCache process) {
        String failure = generators.repeatedDraws();
        for (PerProcessValueCache.Entry each : process.used()) {
            failure = failure == null ? each.repeatedDraws() : failure;
            failure = failure == null ? changeOfBroadcast(each) : failure;
        }
        String ofVariables = changes(result);
        return failure == null ? ofVariables : failure;
    }

    /** A change inside a library's object counts only if the code writes to it, because it may be a cache. */
    private @Nullable String changeOfBroadcast(PerProcessValueCache.Entry entry) {
        BroadcastCopy copy = entry.broadcastCopy();
        Object value = copy == null ? null : copy.value();
        if (copy == null || value == null || !canCarryResults(value, VariableUse.QUERY)) {
            return null;
        }
        Watched variable = suppliers.get(entry.id());
        String label = variable == null ? "of the class " + value.getClass().getTypeName() : "in " + variable.label;
        Change change = copy.afterUse(label);
        boolean isWritten = variable != null && variable.use.covers(VariableUse.WRITE);
        return change == Change.DATA || change == Change.LIBRARY && isWritten
                ? CHANGES + "the broadcast value " + label + BROADCAST_REMEDY
                : null;
    }

    /**
     * Returns why a task must fail because of its variables, or null. A changed value that is part of the result is not
     * lost, because the program receives it. A change that the task's code does not {@linkplain VariableUse#explains
     * explain} is taken for the filling of a cache.
     */
    public @Nullable String changes(@Nullable Object result) {
        GraphSnapshot received = null;
        List<String> changed = new ArrayList<>(0);
        for (Watched each : watched) {
            if (each.use.explains(each.change())) {
                received = received == null ? GraphSnapshot.of(result, libraries) : received;
                if (!each.isIn(received) && !changed.contains(each.label)) {
                    changed.add(each.label);
                }
            } else if (each.snapshot != null
                    && each.snapshot.size() > maxObjects
                    && !each.use.covers(VariableUse.WRITE)) {
                settled.add(each.label);
            }
        }
        forget();
        return changed.isEmpty() ? null : CHANGES + String.join(" and ", changed) + REMEDY;
    }

    /**
     * Returns whether a task may pass results to its program through an object. Most objects of the JDK, such as iterators,
     * calendars and checksums, are also tools whose outcome the task reads itself. They qualify only if it does not.
     */
    private static boolean canCarryResults(Object value, VariableUse use) {
        if (GraphSnapshot.isConstant(value) || TaskRandomSeeder.isGenerator(value.getClass())) {
            return false; // GeneratorCopies watches the generators that tasks share
        }
        boolean isLock = value instanceof Lock || value instanceof Semaphore; // waiting threads leave traces in it
        return use == VariableUse.ONLY_WRITE && !isLock
                || value instanceof Collection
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
