package org.gridspace.graph;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.nio.ByteOrder;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatterBuilder;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tests whether no field of a value, or of the objects in it, can change. Transient fields and stored hash codes count
 * as caches. A value that is too large to examine counts as mutable. Confined to one thread.
 */
public final class Immutability {
    private static final int MAX_DEPTH = 10;
    private static final int MAX_STEPS = 100_000;

    /**
     * The value classes besides strings and boxed primitives. The guards against untrusted data rely on this list.
     * A class whose methods reach files or the network, such as {@code File} or {@code URL}, does not belong in it.
     */
    private static final Set<Class<?>> VALUE_CLASSES = Set.of(
            Class.class,
            BigDecimal.class,
            BigInteger.class,
            Duration.class,
            Instant.class,
            Locale.class,
            Pattern.class,
            UUID.class);

    private static final ClassValue<List<Field>> STATE = new ClassCache<>(Immutability::state);

    private final @Nullable AllowedClasses code;
    private int steps;

    private Immutability(@Nullable AllowedClasses code) {
        this.code = code;
    }

    /** @param code if not null, a private field that only constructors assign counts as final */
    static boolean of(@Nullable Object value, @Nullable AllowedClasses code) {
        return new Immutability(code).test(value, 0);
    }

    /** Returns whether a class is one of the JDK's value classes that count as immutable for every purpose. */
    public static boolean isValueClass(Class<?> type) {
        return FlatObjectSerializer.VALUE_TYPES.contains(type) || VALUE_CLASSES.contains(type);
    }

    private static List<Field> state(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            for (Field field : DeclaredFields.of(each)) {
                if (!Modifier.isStatic(field.getModifiers())
                        && each != AbstractMap.class
                        && each != AbstractList.class
                        && !isCache(field)) {
                    fields.add(field);
                }
            }
        }
        return fields;
    }

    private static boolean isCache(Field field) {
        int modifiers = field.getModifiers();
        boolean isTransientCache = Modifier.isTransient(modifiers)
                && (!Modifier.isFinal(modifiers) || field.getType().isArray());
        return !ClassLayout.isJdk(field.getDeclaringClass())
                && (isTransientCache || SerializedField.of(field).isNamedLikeHashCode());
    }

    private boolean test(@Nullable Object value, int depth) {
        if (value == null
                || value instanceof String
                || value instanceof Enum
                || value instanceof Class
                || BoxedPrimitives.has(value)) {
            return true;
        }
        Class<?> type = value.getClass();
        if (depth > MAX_DEPTH || ++steps > MAX_STEPS) {
            return false;
        } else if (type.isArray()) {
            return Array.getLength(value) == 0;
        } else if (ClassLayout.isJdk(type) && !type.isHidden()) {
            return testJdk(value, depth);
        }
        for (Field field : STATE.get(type)) {
            boolean isFixed =
                    Modifier.isFinal(field.getModifiers()) || code != null && code.isAssignedOnlyByConstructors(field);
            if (!isFixed
                    || !field.getType().isPrimitive()
                            && !test(SerializedField.of(field).get(value), depth + 1)) {
                return false;
            }
        }
        return true;
    }

    private boolean testJdk(Object value, int depth) {
        Class<?> type = value.getClass();
        String name = type.getName();
        if (value instanceof Optional<?> optional) {
            return test(optional.orElse(null), depth + 1);
        } else if (name.startsWith("java.util.ImmutableCollections$")) {
            return value instanceof Map<?, ?> map
                    ? testAll(map.keySet(), depth) && testAll(map.values(), depth)
                    : value instanceof Collection<?> elements && testAll(elements, depth);
        }
        return isValueClass(type)
                || type == Object.class
                || type == ByteOrder.class
                || type == MathContext.class
                || name.startsWith("java.util.Optional")
                || name.startsWith("java.time.") && type != DateTimeFormatterBuilder.class;
    }

    private boolean testAll(Collection<?> elements, int depth) {
        for (Object element : elements) {
            if (++steps > MAX_STEPS || !test(element, depth + 1)) {
                return false;
            }
        }
        return true;
    }
}
