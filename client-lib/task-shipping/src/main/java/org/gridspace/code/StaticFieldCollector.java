package org.gridspace.code;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.gridspace.graph.DeclaredFields;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.travel.TaskEnvelope;
import org.gridspace.weaving.GridspaceClassDetector;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;

/**
 * Collects the values that the program's static fields, and the fields of its enum constants, have when a task is
 * submitted. A field with an immutable value is serialized again only when it has a new value. The other values are
 * serialized with each task, except that large ones are sent only once ({@link LargeValueRegistry}). Thread-safe.
 */
final class StaticFieldCollector {

    /** The values for a task that uses no static fields. */
    static final FieldValues NOTHING = new FieldValues(new byte[0], new Object[0], TaskClasses.NONE);

    private final List<UsedField> fields = new ArrayList<>();
    private final ClassShippingRules rules;
    private List<UsedField> order = List.of();
    private List<@Nullable Object> lastConstant = List.of();
    private byte[] constant = {};
    private TaskClasses constantClasses = TaskClasses.NONE;

    /**
     * The field values to send with one task.
     *
     * @param constant the serialized immutable values; see {@link TaskEnvelope#constant}
     * @param others the remaining fields in the same layout, not yet serialized; they are written together with the
     *     task because they may share objects with it
     * @param classes the classes of the values that are already serialized
     */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record FieldValues(byte[] constant, @Nullable Object[] others, TaskClasses classes) {}

    /** A field that tasks use, and the way in which its most recent value is shipped. */
    private static final class UsedField {
        private final ParsedClass owner;
        private final Field field;
        private final @Nullable Enum<?> constant;
        private final boolean isNeeded;
        private @Nullable Object now;
        private @Nullable Object seen;
        private char mode = TaskEnvelope.VALUE;
        private boolean isOmitted;
        private boolean isAssigned;

        /** Whether the value resolves to the sandbox's own instance, whose state is attached to the task. */
        private boolean isSentByName;

        UsedField(ParsedClass owner, Field field, @Nullable Enum<?> constant, boolean isNeeded) {
            this.owner = owner;
            this.field = field;
            this.constant = constant;
            this.isNeeded = isNeeded;
        }

        /** Returns whether a task could change the field or its value without the program seeing it. */
        boolean isWatched() {
            boolean isCompilerCache = field.getName().startsWith("__");
            if (constant != null || isOmitted || isCompilerCache || isSentByName || mode == TaskEnvelope.RECREATED) {
                return false;
            }
            boolean isConstant = Modifier.isFinal(field.getModifiers()) && GraphSnapshot.isConstant(now);
            return !isConstant && (isAssigned || !ImmutableValues.holdsOnlyConstants(field));
        }

        String key() {
            return constant == null ? field.getName() : constant.name() + "." + field.getName();
        }

        String name() {
            return "the " + (constant == null ? "static " : "") + "field `" + key() + "` of "
                    + field.getDeclaringClass().getName() + ", which the task uses,";
        }
    }

    /** Creates a collector for the reachable fields. Initializes their classes if necessary. */
    StaticFieldCollector(FieldReachability reachability, ClassShippingRules rules) {
        this.rules = rules;
        for (FieldReachability.StaticUse use : reachability.statics()) {
            Field field = field(use.owner(), use.field().name);
            if (field != null) {
                var used = new UsedField(use.owner(), field, null, use.isNeeded());
                used.isAssigned = reachability.assignsStatic(field.getName());
                fields.add(used);
            }
        }
        for (ParsedClass tree : reachability.enums()) {
            for (FieldNode node : tree.node().fields) {
                if (StaticInitializer.isMutableInstanceField(node)
                        && reachability.instanceFields().contains(tree.name() + "." + node.name)) {
                    Field field = field(tree, node.name);
                    Object[] constants =
                            field == null ? null : field.getDeclaringClass().getEnumConstants();
                    for (Object each : field == null || constants == null ? new Object[0] : constants) {
                        fields.add(new UsedField(tree, Objects.requireNonNull(field), (Enum<?>) each, true));
                    }
                }
            }
        }
    }

    /**
     * Returns the field, or null if its class cannot be initialized. A task that uses the class then gets the same
     * error on the worker.
     */
    private static @Nullable Field field(ParsedClass tree, String field) {
        String name = tree.name().replace('/', '.');
        try {
            return DeclaredFields.named(Class.forName(name, true, tree.loader()), field);
        } catch (NoSuchFieldException e) {
            if (e.getCause() instanceof LinkageError) {
                return null; // The field has the type of an absent dependency, so it is always null.
            }
            throw new IllegalArgumentException(
                    "the class file of " + name
                            + " does not match the loaded class; restart the program after rebuilding it",
                    e);
        } catch (ClassNotFoundException | LinkageError e) {
            return null;
        }
    }

    /** Returns the static fields that the tasks use. */
    List<Field> all() {
        return fields.stream()
                .filter(each -> each.constant == null)
                .map(each -> each.field)
                .toList();
    }

    /** Returns the static fields that a task may change. */
    synchronized List<Field> watchedFields() {
        return fields.stream()
                .filter(UsedField::isWatched)
                .map(each -> each.field)
                .toList();
    }

    /** Returns the classes whose static fields are shipped. */
    List<ParsedClass> owners() {
        Set<String> names = new HashSet<>();
        return fields.stream()
                .filter(each -> each.constant == null && names.add(each.owner.name()))
                .map(each -> each.owner)
                .toList();
    }

    /**
     * Returns the fields that are recreated on the worker, each with its declaring class. Their initializers count as
     * code that the task runs.
     */
    synchronized Map<String, ParsedClass> recreatedFields() {
        Map<String, ParsedClass> made = new LinkedHashMap<>();
        fields.stream()
                .filter(each -> !each.isOmitted && each.mode == TaskEnvelope.RECREATED)
                .forEach(each -> made.put(each.owner.name() + "." + each.key(), each.owner));
        return made;
    }

    /**
     * Returns the current values of the fields.
     *
     * @throws IllegalArgumentException if a value cannot be serialized
     */
    synchronized FieldValues collect() {
        if (fields.isEmpty()) {
            return NOTHING;
        }
        var immutable = new ArrayList<@Nullable Object>();
        var others = new ArrayList<@Nullable Object>();

        for (UsedField each : fields) {
            each.now = valueOf(each.field, each.constant);
            if (each.now != each.seen && !ImmutableValues.isImmutable(each.now)) {
                classify(each, each.now);
                order = List.of();
            }
        }
        if (order.isEmpty()) {
            order = inDependencyOrder();
        }
        for (UsedField each : order) {
            Object value = each.now;
            if (ImmutableValues.isImmutable(value)) {
                add(immutable, TaskEnvelope.VALUE, each, value);
            } else if (!each.isOmitted) {
                add(others, each.mode, each, each.mode == TaskEnvelope.RECREATED ? null : value);
            }
        }
        if (!immutable.equals(lastConstant)) {
            var graph = new TaskWriteHooks(TaskAnalysis.UsedFields.NONE, rules, BlobStore.NONE);
            constant = write(byField(immutable), graph);
            constantClasses = graph.classes();
            lastConstant = immutable;
        }
        return new FieldValues(constant, byField(others), constantClasses);
    }

    /** Returns the current values by the qualified names of the fields. A recreated field has null, and an omitted one is left out. */
    synchronized SortedMap<String, @Nullable Object> byName() {
        collect();
        SortedMap<String, @Nullable Object> values = new TreeMap<>();
        for (UsedField each : fields) {
            boolean isImmutable = ImmutableValues.isImmutable(each.now);
            if (isImmutable || !each.isOmitted) {
                values.put(
                        each.field.getDeclaringClass().getName() + "." + each.key(),
                        isImmutable || each.mode == TaskEnvelope.VALUE ? each.now : null);
            }
        }
        return values;
    }

    /**
     * Returns the value of a field, regardless of its access modifier.
     *
     * @param object the instance, or null for a static field
     * @throws IllegalArgumentException if the class's module does not open its package
     */
    private static @Nullable Object valueOf(Field field, @Nullable Object object) {
        try {
            field.setAccessible(true);
            return field.get(object);
        } catch (InaccessibleObjectException | IllegalAccessException e) {
            throw notOpen(field, e);
        }
    }

    /** Returns the exception for a field whose package is closed to reflection. */
    static IllegalArgumentException notOpen(Field field, Exception cause) {
        Class<?> owner = field.getDeclaringClass();
        return new IllegalArgumentException(
                "cannot read the field `" + field.getName() + "` of " + owner.getName() + ": module-info.java of "
                        + owner.getModule().getName() + " needs the line `opens " + owner.getPackageName() + ";`",
                cause);
    }

    /**
     * Sorts the fields so that each comes after those it may depend on. A field that was found later is used by those
     * found earlier, and a recreated field depends on the fields that its initializer accesses.
     */
    private List<UsedField> inDependencyOrder() {
        Map<String, UsedField> byName = new HashMap<>();
        fields.forEach(each -> byName.put(each.owner.name() + "." + each.key(), each));
        Set<UsedField> ordered = new LinkedHashSet<>();
        for (int i = fields.size() - 1; i >= 0; i--) {
            addAfterDependencies(fields.get(i), byName, new HashSet<>(), ordered);
        }
        return List.copyOf(ordered);
    }

    private static void addAfterDependencies(
            UsedField field, Map<String, UsedField> byName, Set<UsedField> waiting, Set<UsedField> ordered) {
        if (ordered.contains(field) || !waiting.add(field)) {
            return;
        }
        StaticInitializer initializer =
                field.mode == TaskEnvelope.RECREATED ? StaticInitializer.of(field.owner.node()) : null;
        if (initializer != null) {
            for (AbstractInsnNode each :
                    initializer.instructions(StaticInitializer.initializing(field.field.getName()))) {
                UsedField needed = each instanceof FieldInsnNode used ? byName.get(used.owner + "." + used.name) : null;
                if (needed != null) {
                    addAfterDependencies(needed, byName, waiting, ordered);
                }
            }
        }
        ordered.add(field);
    }

    private static void add(List<@Nullable Object> to, char mode, UsedField used, @Nullable Object value) {
        to.addAll(Arrays.asList(mode + used.field.getDeclaringClass().getName(), used.key(), value));
    }

    /** Converts a flat list of triples to the layout of {@link TaskEnvelope#constant}. */
    private static Object[] byField(List<@Nullable Object> triples) {
        var all = new Object[triples.size() / 3];
        for (int i = 0; i < all.length; i++) {
            all[i] = new @Nullable Object[] {
                TaskEnvelope.FIELD, triples.get(3 * i), triples.get(3 * i + 1), triples.get(3 * i + 2)
            };
        }
        return all;
    }

    private static byte[] write(@Nullable Object[] values, TaskWriteHooks graph) {
        try {
            return ObjectGraph.write(values, graph);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "the values of static fields cannot be sent to a worker: " + e.getMessage(), e);
        }
    }

    /**
     * Decides how a new value of a field is shipped: with the task, recreated on the worker, or not at all.
     */
    private void classify(UsedField used, @Nullable Object value) {
        used.seen = value;
        used.mode = TaskEnvelope.VALUE;
        used.isOmitted = false;
        used.isSentByName =
                value != null && Modifier.isFinal(used.field.getModifiers()) && SelfResolvingObjects.includes(value);
        var graph = new TaskWriteHooks(TaskAnalysis.UsedFields.NONE, rules, BlobStore.NONE);
        try {
            ObjectGraph.write(value, OutputStream.nullOutputStream(), graph);
            if (graph.isProcessBound() && !used.isSentByName && canBeRecreated(used, value)) {
                used.mode = TaskEnvelope.RECREATED; // Typically a framework, whose objects are compared by identity.
            }
        } catch (IOException | RuntimeException e) {
            if (canBeRecreated(used, value)) {
                used.mode = TaskEnvelope.RECREATED;
            } else if (used.isNeeded) {
                throw new IllegalArgumentException(used.name() + " cannot be sent to a worker: " + e.getMessage(), e);
            } else {
                used.isOmitted = true;
            }
        }
    }

    /**
     * Returns whether the class's initializer can recreate the value in the sandbox. The field must be final, and the
     * value must not be a resource of this process or machine.
     */
    private static boolean canBeRecreated(UsedField used, @Nullable Object value) {
        if (!Modifier.isFinal(used.field.getModifiers())
                || value instanceof AutoCloseable && value.getClass().getClassLoader() == null
                || value instanceof Executor
                || value != null
                        && GridspaceClassDetector.has(value.getClass().getName().replace('.', '/'))
                || value instanceof Thread) {
            return false;
        }
        StaticInitializer initializer = StaticInitializer.of(used.owner.node());
        return initializer != null && initializer.has(StaticInitializer.initializing(used.field.getName()));
    }
}
