package org.gridspace.graph;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.security.Permission;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Examines an untrusted object before a collection calls its {@code hashCode}, {@code equals} or {@code compareTo}
 * method. It follows the fields that these methods may read, and runs no code outside the JDK. The object is refused as
 * a key if it is nested too deeply or is too expensive to hash. The cost of a cycle is estimated as that of following
 * the cycle until the stack overflows. If a library's code would run, the key must also be plain data. It must have no
 * cycles, in which that code could loop, and no function objects, through which that code could call other code.
 * Confined to one thread.
 */
final class UntrustedKeyChecker {
    private static final int MAX_DEPTH = 200;
    private static final int ELEMENTS_PER_STEP = 16;
    private static final int SMALL_TABLE = 16;
    private static final String SINGLETON_MAP = "java.util.Collections$SingletonMap";
    private static final String COPIES = "java.util.Collections$CopiesList";

    private static final ClassValue<Traits> TRAITS = new ClassCache<>(Traits::new);

    private final AllowedClasses allowed;
    private final ReadBudget budget;

    /** The objects that are not complete, with the contents that they already have or are being given. */
    private final Map<Object, List<@Nullable Object>> incomplete = new IdentityHashMap<>();

    private final Set<Object> path = Collections.newSetFromMap(new IdentityHashMap<>());

    /**
     * The number of references from which each large set or map was read. A hash table keeps a size to match even if
     * they were all equal, and its methods scan the empty places.
     */
    private final Map<Object, Integer> capacities = new IdentityHashMap<>();

    /** Whether the current key has a cycle. */
    private boolean hasCycle;

    /** The behavior of a class when its instances are used as keys. */
    private static final class Traits {
        final boolean hasValueHashCode;
        final boolean runsCode;
        final boolean isFunction;
        final List<SerializedField> fields = new ArrayList<>();

        Traits(Class<?> type) {
            boolean isConstant = Enum.class.isAssignableFrom(type) || type == Class.class;
            hasValueHashCode = !isConstant && overrides(type, "hashCode");
            runsCode = !isConstant
                    && (hasValueHashCode
                            || overrides(type, "equals", Object.class)
                            || Comparable.class.isAssignableFrom(type)
                            || Comparator.class.isAssignableFrom(type));
            for (Class<?> each = type; each != null && !isConstant; each = each.getSuperclass()) {
                for (Field field : DeclaredFields.of(each)) {
                    if (!Modifier.isStatic(field.getModifiers())
                            && !field.getType().isPrimitive()) {
                        fields.add(SerializedField.of(field));
                    }
                }
            }
            isFunction = !fields.isEmpty()
                    && (type.isHidden()
                            || !ClassLayout.isJdk(type)
                                    && (Comparator.class.isAssignableFrom(type)
                                            || !hasValueHashCode && hasFunctionalInterface(type)));
        }
    }

    UntrustedKeyChecker(AllowedClasses allowed, ReadBudget budget) {
        this.allowed = allowed;
        this.budget = budget;
    }

    private static boolean overrides(Class<?> type, String method, Class<?>... parameters) {
        try {
            return type.getMethod(method, parameters).getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException | LinkageError e) {
            return true; // a method signature refers to a missing class
        }
    }

    private static boolean hasFunctionalInterface(Class<?> type) {
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            for (Class<?> face : each.getInterfaces()) {
                if (isFunctional(face) || hasFunctionalInterface(face)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isFunctional(Class<?> face) {
        int count = 0;
        boolean isGetter = false;
        if (!HierarchyLevel.canBeReflected(face)) {
            return true; // it may be
        }
        for (Method method : face.getMethods()) {
            if (Modifier.isAbstract(method.getModifiers())) {
                count++;
                isGetter = method.getParameterCount() == 0
                        && method.getReturnType().isPrimitive()
                        && method.getReturnType() != void.class;
            }
        }
        return count == 1 && !isGetter && face != Comparable.class && face != Iterable.class;
    }

    /** Returns whether the hash code of an instance is computed from its content, and not from its identity. */
    static boolean hasValueHashCode(Class<?> type) {
        return TRAITS.get(type).hasValueHashCode;
    }

    /**
     * Returns the objects that an object refers to.
     *
     * @param fields the names of the fields to include, or null for all
     */
    static Collection<?> parts(Object object, @Nullable Set<String> fields) {
        Class<?> type = object.getClass();
        if (type.isArray()) {
            return object instanceof Object[] elements ? Arrays.asList(elements) : List.of();
        }
        // The nested classes of the JDK's collections are views and wrappers, whose methods may call other code.
        boolean isContainer = ClassLayout.isJdk(type) && type.getName().indexOf('$') < 0;
        if ((isContainer || type.getName().equals(COPIES)) && object instanceof Collection<?> collection) {
            return collection;
        } else if ((isContainer || type.getName().equals(SINGLETON_MAP)) && object instanceof Map<?, ?> map) {
            return mappings(map);
        }
        List<Object> parts = new ArrayList<>();
        for (SerializedField field : TRAITS.get(type).fields) {
            Object part = fields == null || fields.contains(field.name()) ? field.get(object) : null;
            if (part != null && !(field.name().equals("mutex") && ClassLayout.isJdk(field.owner()))) { // only a lock
                parts.add(part);
            }
        }
        return parts;
    }

    /** A key whose value is null is listed twice, because {@code equals} of a map looks it up twice. */
    private static List<@Nullable Object> mappings(Map<?, ?> map) {
        List<@Nullable Object> parts = new ArrayList<>();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            parts.add(entry.getKey());
            parts.add(entry.getValue() == null ? entry.getKey() : entry.getValue());
        }
        return parts;
    }

    /** Records the contents of an object whose own methods cannot be used yet. */
    void markIncomplete(Object object, List<@Nullable Object> contents) {
        incomplete.put(object, contents);
    }

    void markComplete(Object object) {
        List<@Nullable Object> contents = incomplete.remove(object);
        if (contents != null && contents.size() > SMALL_TABLE && (object instanceof Set || object instanceof Map)) {
            capacities.put(object, contents.size());
        }
    }

    /** Checks a key and returns the number of steps that its hash code may take. */
    long inspect(@Nullable Object key) throws RefusedClassException {
        hasCycle = false;
        long steps = key != null && key.getClass().isArray() ? 1 : visit(key, null);
        if (hasCycle) {
            budget.checkCycle(steps);
        }
        return steps;
    }

    /** @param library the class of the outermost library object on the path, whose code may use this object */
    private long visit(@Nullable Object object, @Nullable Class<?> library) throws RefusedClassException {
        long steps = ownSteps(object);
        budget.visit(steps);
        if (object == null || object instanceof String || BoxedPrimitives.has(object)) {
            return steps;
        }
        Class<?> type = object.getClass();
        Traits traits = TRAITS.get(type);
        if (library == null && !traits.runsCode && !type.isArray()) {
            return steps;
        }
        boolean isJdk = type.isArray() || ClassLayout.isJdk(type);
        Class<?> user = library == null && !isJdk && !allowed.allowsHooks(type) ? type : library;
        boolean isUnsafe = object instanceof Permission // its hash code may look up a host
                || traits.isFunction && (user != null || type.isHidden());
        if (isUnsafe && !allowed.isAccepted(codeOwner(type))) {
            throw new RefusedClassException(
                    codeOwner(type),
                    "is part of a map key, set element or comparator, so its code would run while the data is read");
        }
        if (!path.add(object)) {
            if (user != null) {
                throw new RefusedClassException(
                        user, "is used as a map key or set element and is part of a cycle of references");
            }
            hasCycle = true;
            return steps;
        }
        if (path.size() > MAX_DEPTH) {
            throw budget.tooSlow();
        }
        Set<String> fields = isJdk || library != null ? null : allowed.comparedFields(type);
        Collection<?> contents = incomplete.get(object);
        if (contents != null && path.stream().allMatch(each -> ClassLayout.isJdk(each.getClass()))) {
            throw new RefusedClassException(
                    type, "is hashed before it is complete, because it is part of a cycle of references");
        }
        for (Object part : contents == null ? parts(object, fields) : contents) {
            boolean isOuter =
                    type.isAnonymousClass() && type.getEnclosingClass().isInstance(part) && path.contains(part);
            hasCycle |= isOuter;
            steps += isOuter ? 0 : visit(part, user);
        }
        path.remove(object);
        return steps;
    }

    private static Class<?> codeOwner(Class<?> type) {
        return LambdaInspector.isLambda(type) ? LambdaInspector.capturingClass(type) : type;
    }

    private long ownSteps(@Nullable Object object) {
        if (object instanceof String text) {
            return 1 + text.length() / (ELEMENTS_PER_STEP * ELEMENTS_PER_STEP); // its hash code is cached
        } else if (object != null && object.getClass().isArray()) {
            return 1 + Array.getLength(object) / ELEMENTS_PER_STEP;
        }
        return capacities.isEmpty() ? 1 : 1 + capacities.getOrDefault(object, 0) / 2;
    }
}
