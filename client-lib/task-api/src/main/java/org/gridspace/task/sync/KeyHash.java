package org.gridspace.task.sync;

import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Computes hash codes for map keys that are the same in all processes. The hash code of an enum constant or a class
 * differs between JVMs, and so does that of any key that contains one at any depth. This class uses the hash code of
 * the name instead. All other keys keep their normal hash code, by which stored maps find them. Thread-safe.
 */
final class KeyHash {
    private static final int DEEPEST = 20;

    /** The initial values of the formula {@code 31 * hash + field}: in records, in Objects.hash, and in handwriting. */
    private static final List<Integer> INITIAL_VALUES = List.of(0, 1, 17);

    /** The number of orders of a class's fields that are tried at most, for each number of fields in the formula. */
    private static final int MAX_ORDERS = 1_000;

    /**
     * Whether a class's hash code follows the formula for some order of its fields. The first key that shows this
     * decides, because among millions of keys, one would match some order by chance.
     */
    private static final ClassValue<AtomicReference<@Nullable Boolean>> IS_REORDERED = new ClassValue<>() {
        @Override
        protected AtomicReference<@Nullable Boolean> computeValue(Class<?> type) {
            return new AtomicReference<>();
        }
    };

    /**
     * The instance fields of a class that may contribute to its hash code. Empty for JDK classes and inaccessible
     * classes.
     */
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return fields(type);
        }
    };

    private KeyHash() {}

    private static List<Field> fields(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> each = type; each != Object.class && each != Record.class; each = each.getSuperclass()) {
            if (each.getClassLoader() == null || each.getClassLoader() == ClassLoader.getPlatformClassLoader()) {
                return List.of();
            }
            List<Field> own = Arrays.stream(each.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                    .toList();
            fields.addAll(0, own);
        }
        try {
            fields.forEach(field -> field.setAccessible(true));
        } catch (InaccessibleObjectException e) {
            return List.of(); // the module is not open, so its objects cannot be serialized either
        }
        return List.copyOf(fields);
    }

    /** Returns the process-independent hash code of a key or of a part of a key. */
    static int of(@Nullable Object key) {
        return of(key, 0, false);
    }

    /** Rejects a key whose hash code depends on an object's identity, because no copy of the key would equal it. */
    static void requireFindable(Object key) {
        of(key, 0, true);
    }

    static IllegalArgumentException refusal(Object part, String reason) {
        return new IllegalArgumentException("cannot use " + part.getClass().getTypeName() + " in a key: " + reason
                + "; use a string, number or enum, or a record or list of these");
    }

    /** Returns whether a value has no parts, and the same hash code in all processes. */
    static boolean isPlain(@Nullable Object value) {
        return value == null
                || value instanceof String
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof Character;
    }

    private static boolean hasIdentityHash(Object part) {
        try {
            return part.hashCode() == System.identityHashCode(part)
                    && part.getClass().getMethod("hashCode").getDeclaringClass() == Object.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("internal error: cannot find the hashCode method of a map key's class", e);
        }
    }

    private static int of(@Nullable Object part, int depth, boolean rejects) {
        if (part == null) {
            return 0;
        } else if (part instanceof Enum<?> constant) {
            return constant.name().hashCode();
        } else if (part instanceof Class<?> type) {
            return type.getName().hashCode();
        } else if (rejects && hasIdentityHash(part)) {
            throw refusal(part, "it does not override hashCode, so other processes could not find the key");
        } else if (depth == DEEPEST) {
            return part.hashCode();
        }
        ToIntFunction<@Nullable Object> inner = each -> of(each, depth + 1, rejects);
        if (part instanceof Map.Entry<?, ?> entry) {
            return inner.applyAsInt(entry.getKey()) ^ inner.applyAsInt(entry.getValue());
        } else if (part instanceof Map<?, ?> map) {
            return map.entrySet().stream().mapToInt(inner).sum();
        } else if (part instanceof Set<?> set) {
            return set.stream().mapToInt(inner).sum();
        } else if (part instanceof List<?> list) {
            return combined(1, list, inner);
        } else if (part instanceof Optional<?> optional) {
            return inner.applyAsInt(optional.orElse(null));
        }
        return ofFields(part, inner);
    }

    /**
     * Computes a hash code from an object's fields if its own hash code follows the formula of records or of
     * {@link Objects#hash}. This is detected by recomputing the formula. Any other hash code is used unchanged.
     */
    private static int ofFields(Object part, ToIntFunction<@Nullable Object> inner) {
        int own = part.hashCode();
        List<Field> fields = FIELDS.get(part.getClass());
        if (fields.isEmpty()) {
            return own;
        }
        List<@Nullable Object> values = values(part, fields);
        for (int first = 0; first <= 1; first++) {
            if (own == combined(first, values, Objects::hashCode)) {
                return combined(first, values, inner);
            }
        }
        AtomicReference<@Nullable Boolean> isReordered = IS_REORDERED.get(part.getClass());
        if (Boolean.FALSE.equals(isReordered.get()) || values.stream().allMatch(KeyHash::isPlain)) {
            return own;
        }
        Integer found = ofAnyOrder(own, values, inner);
        if (found == null || found != own) {
            isReordered.compareAndSet(null, found != null);
        }
        return found != null && Boolean.TRUE.equals(isReordered.get()) ? found : own;
    }

    /** Applies the shortest formula that gives {@code own} for some of the values, or returns null if there is none. */
    private static @Nullable Integer ofAnyOrder(
            int own, List<@Nullable Object> values, ToIntFunction<@Nullable Object> inner) {
        int[] hashes = values.stream().mapToInt(Objects::hashCode).toArray();
        List<Integer> order = new ArrayList<>();
        int orders = hashes.length;
        for (int length = 1; orders > 0 && orders <= MAX_ORDERS; orders *= hashes.length - length++) {
            for (int first : INITIAL_VALUES) {
                if (findOrder(own, first, length, hashes, order)) {
                    return combined(first, order.stream().map(values::get).toList(), inner);
                }
            }
        }
        return null;
    }

    /** Adds indexes to {@code order} until it has the given length and its hashes turn {@code hash} into {@code own}. */
    private static boolean findOrder(int own, int hash, int length, int[] hashes, List<Integer> order) {
        if (order.size() == length) {
            return hash == own;
        }
        for (int i = 0; i < hashes.length; i++) {
            if (!order.contains(i)) {
                order.add(i);
                if (findOrder(own, 31 * hash + hashes[i], length, hashes, order)) {
                    return true;
                }
                order.remove(order.size() - 1);
            }
        }
        return false;
    }

    private static List<@Nullable Object> values(Object part, List<Field> fields) {
        List<@Nullable Object> values = new ArrayList<>();
        for (Field field : fields) {
            try {
                values.add(field.get(part));
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e); // cannot happen: the field was made accessible
            }
        }
        return values;
    }

    private static int combined(int first, Collection<?> values, ToIntFunction<@Nullable Object> hash) {
        int combined = first;
        for (Object value : values) {
            combined = 31 * combined + hash.applyAsInt(value);
        }
        return combined;
    }
}
