package org.gridspace.code;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gridspace.graph.ClassCache;
import org.gridspace.graph.DeclaredFields;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.travel.value.AttachedState;
import org.gridspace.travel.value.ThreadLocalSlot;
import org.jspecify.annotations.Nullable;

/**
 * Collects the {@linkplain AttachedState state that is missing from the serialized form} of the objects in one task.
 * Confined to the thread that submits the task.
 */
final class AttachedStateCollector {
    /** Ends the search if serialization methods keep creating new objects that have state. */
    private static final int MAX_PASSES = 100;

    private static final ClassValue<List<Field>> INSTANCE_FIELDS =
            new ClassCache<>(type -> SelfResolvingObjects.levelsOutsideJdk(type)
                    .flatMap(level -> Stream.of(DeclaredFields.of(level)))
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .toList());

    private static final Map<ThreadLocal<?>, UUID> IDS = Collections.synchronizedMap(new WeakHashMap<>());

    private final TaskAnalysis.UsedFields usedFields;
    private final ClassShippingRules rules;
    private final Set<Object> holders = Collections.newSetFromMap(new IdentityHashMap<>(2));
    private final List<AttachedState> states = new ArrayList<>();

    AttachedStateCollector(TaskAnalysis.UsedFields usedFields, ClassShippingRules rules) {
        this.usedFields = usedFields;
        this.rules = rules;
    }

    /** Returns whether an object may have state that its serialized form omits. */
    static boolean mayHaveState(Object object) {
        return object instanceof ThreadLocal || SelfResolvingObjects.includes(object);
    }

    /**
     * Serializes a task, and does so again with the state of its objects if they have any. That state may hold more
     * such objects.
     *
     * @param fields the values of the task's static fields
     * @param writer serializes the task with those values, followed by the states
     */
    static TaskBody write(
            @Nullable Object[] fields,
            TaskAnalysis.UsedFields usedFields,
            ClassShippingRules rules,
            Function<@Nullable Object[], TaskBody> writer) {
        TaskBody body = writer.apply(fields);
        if (body.hooks().stateHolders().isEmpty()) {
            return body;
        }
        var collector = new AttachedStateCollector(usedFields, rules);
        for (int pass = 0; pass < MAX_PASSES && collector.addAll(body.hooks().stateHolders()); pass++) {
            List<@Nullable Object> all = new ArrayList<>(Arrays.asList(fields));
            all.addAll(collector.states);
            try {
                body = writer.apply(all.toArray());
            } catch (IllegalArgumentException e) {
                collector.requireSendable();
                throw e;
            }
        }
        return body;
    }

    List<AttachedState> states() {
        return states;
    }

    /** Adds the state of the objects that are new, and returns whether they have any. */
    boolean addAll(List<Object> objects) {
        int before = states.size();
        for (Object object : objects) {
            if (!holders.add(object)) {
                continue;
            }
            if (object instanceof ThreadLocal<?> local) {
                addThreadLocal(local);
            } else if (rules.isProgram(object.getClass())) {
                addUsedFields(object);
            } else {
                addVariable(object);
            }
        }
        return states.size() > before;
    }

    /** Throws an exception that names the first required value that cannot be sent, if there is one. */
    private void requireSendable() {
        for (AttachedState state : states) {
            try {
                if (state.isNeeded()) {
                    var hooks = new TaskWriteHooks(TaskAnalysis.UsedFields.NONE, rules, BlobStore.NONE);
                    ObjectGraph.write(state.value(), OutputStream.nullOutputStream(), hooks);
                }
            } catch (IOException e) {
                throw new IllegalArgumentException(
                        state.description() + ", which the task uses, cannot be sent to a worker: " + e.getMessage(),
                        e);
            }
        }
    }

    private void addThreadLocal(ThreadLocal<?> local) {
        ThreadLocalSlot slot = local instanceof InheritableThreadLocal ? ThreadLocalSlot.of(local) : null;
        UUID id = IDS.computeIfAbsent(local, unused -> UUID.randomUUID());
        states.add(new AttachedState.ThreadValue(
                local, id, slot != null, slot == null ? null : childValue(local, slot.value())));
    }

    /** Returns the value that a new thread would inherit. */
    private static @Nullable Object childValue(ThreadLocal<?> local, @Nullable Object parentValue) {
        Method override = SelfResolvingObjects.levelsOutsideJdk(local.getClass())
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> method.getName().equals("childValue")
                        && Arrays.equals(method.getParameterTypes(), new Class<?>[] {Object.class}))
                .findFirst()
                .orElse(null);
        try {
            return override == null || !override.trySetAccessible() ? parentValue : override.invoke(local, parentValue);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "the method childValue of " + local.getClass().getName() + " failed: " + e.getCause(), e);
        }
    }

    /** Adds the fields of a singleton of the program. It is not known which of its fields a library's code uses. */
    private void addUsedFields(Object singleton) {
        for (Field field : INSTANCE_FIELDS.get(singleton.getClass())) {
            Class<?> owner = field.getDeclaringClass();
            String name = owner.getName().replace('.', '/') + "." + field.getName();
            String label = "the field `" + field.getName() + "` of "
                    + singleton.getClass().getName();
            if (usedFields.all().contains(name)) {
                boolean isGenerated = field.getName().contains("$"); // For example, the cache of a lazy value.
                add(singleton, field, usedFields.needed().contains(name), label, !isGenerated);
            } else if (!rules.isProgram(owner) && !Modifier.isTransient(field.getModifiers())) {
                add(singleton, field, false, label, false);
            }
        }
    }

    /**
     * Adds the fields of a library's object that serves as a named variable, as a Clojure var does. Such an object has a
     * volatile field for any value. The library initializes its other objects itself.
     */
    private void addVariable(Object variable) {
        List<Field> fields = INSTANCE_FIELDS.get(variable.getClass()).stream()
                .filter(field ->
                        Modifier.isVolatile(field.getModifiers()) && !Modifier.isTransient(field.getModifiers()))
                .toList();
        if (fields.stream().anyMatch(field -> field.getType() == Object.class)) {
            for (Field field : fields) {
                boolean isValue = field.getType() == Object.class;
                add(variable, field, isValue, "the value of `" + variable + "`", isValue);
            }
        }
    }

    /** @param mayBeWatched false for a cache. A function is not watched either, because it changes only its caches */
    private void add(Object holder, Field field, boolean isNeeded, String label, boolean mayBeWatched) {
        try {
            field.setAccessible(true);
            Object value = field.get(holder);
            boolean isWatched = mayBeWatched && !(value instanceof Callable);
            states.add(new AttachedState.FieldValue(holder, field, value, isNeeded, label, isWatched));
        } catch (InaccessibleObjectException | IllegalAccessException e) {
            if (isNeeded) {
                throw StaticFieldCollector.notOpen(field, e);
            }
        }
    }
}
