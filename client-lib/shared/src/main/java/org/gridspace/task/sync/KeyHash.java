package org.gridspace.task.sync;

import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.security.AccessController;
import java.security.PrivilegedAction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Hash codes of keys that are the same in each process. An enum constant has another one in each, and so has whatever is made of it, at any depth: there the constant's name takes its
 * place. What has no such part has the hash code that it has anyway. No state.
 */
final class KeyHash {
    private static final int DEEPEST = 20;

    /** The fields by which an object may be told from others; none if they can't be seen, or it's the JDK's. */
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        @SuppressWarnings("removal") // until no runtime has a security manager any more
        protected List<Field> computeValue(Class<?> type) {
            return AccessController.doPrivileged((PrivilegedAction<List<Field>>) () -> fields(type));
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
            return List.of(); // a module that isn't open to us: its objects couldn't travel either
        }
        return List.copyOf(fields);
    }

    /** That of a key, or a part of one. */
    static int of(@Nullable Object key) {
        return of(key, 0);
    }

    private static int of(@Nullable Object part, int depth) {
        if (part == null) {
            return 0;
        } else if (part instanceof Enum<?> constant) {
            return constant.name().hashCode();
        } else if (depth == DEEPEST) {
            return part.hashCode();
        }
        ToIntFunction<@Nullable Object> inner = each -> of(each, depth + 1);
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
     * A record's hash code is made of all its components', that of most other classes of all their fields', as {@link Objects#hash} does it. Whether it is so here the number itself tells:
     * any other hash code is taken as it is.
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
        return own;
    }

    private static List<@Nullable Object> values(Object part, List<Field> fields) {
        List<@Nullable Object> values = new ArrayList<>();
        for (Field field : fields) {
            try {
                values.add(field.get(part));
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e); // it was made accessible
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
