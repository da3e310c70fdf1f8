package org.gridspace.codec;

import java.io.InvalidObjectException;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Protects deserialization against small object graphs that are very expensive to hash. For example, nested sets that
 * share their elements take time exponential in their depth. The guard must be given each object when it is complete,
 * before its container calls {@code hashCode}, and sums the estimated cost of all hash codes.
 *
 * <p>A graph that passes can still be slow if the same expensive object is hashed repeatedly. The stream's filter is
 * called for each repetition and should therefore also enforce a time limit.
 *
 * <p>Confined to one thread; use one instance per stream.
 */
public final class HashingCostGuard {
    private static final long BASE_BUDGET = 100_000;
    private static final long BUDGET_PER_BYTE = 64;
    private static final ClassValue<List<Field>> HASHED_FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return hashedFields(type);
        }
    };

    private final Map<Object, Long> costs = new IdentityHashMap<>();
    private final Set<Object> complete = Collections.newSetFromMap(new IdentityHashMap<>());
    private final long limit;
    private long total;

    /** Creates a guard for a stream of the given length in bytes. */
    public HashingCostGuard(int length) {
        limit = BASE_BUDGET + BUDGET_PER_BYTE * length;
    }

    /**
     * Adds the cost of an object that has been read. The objects that it contains must have been added already.
     *
     * @throws InvalidObjectException if the total cost exceeds the limit or a collection contains itself
     */
    public void add(Object read) throws InvalidObjectException {
        long cost = 1;
        boolean container = isContainer(read);
        for (Object part : parts(read)) {
            if (container && isContainer(part) && !complete.contains(part)) {
                throw new InvalidObjectException(
                        "the serialized value is refused: it has a collection that contains itself");
            }
            cost += part == null ? 1 : costs.getOrDefault(part, 1L);
            if (cost > limit) {
                break; // a Collections.nCopies list can claim two billion elements
            }
        }
        if (container) {
            complete.add(read);
        }
        if (cost > 1) {
            costs.put(read, cost);
            total += cost;
        }
        if (total > limit) {
            throw new InvalidObjectException(
                    "the serialized value is refused: it has so many shared references that computing hash codes would take too long");
        }
    }

    /** Returns whether the object is a collection or a map, which can be hashed before it has been read completely. */
    private static boolean isContainer(@Nullable Object object) {
        return object instanceof Collection || object instanceof Map;
    }

    /** Returns the objects that contribute to the hash code of the given object. */
    private static Collection<?> parts(Object read) {
        if (Proxy.isProxyClass(read.getClass())) {
            return List.of(); // do not call the invocation handler
        }
        if (read instanceof Collection<?> collection) {
            return collection;
        }
        if (read instanceof Map<?, ?> map) {
            var parts = new ArrayList<Object>(map.keySet());
            parts.addAll(map.values());
            return parts;
        }
        if (read instanceof Map.Entry<?, ?> entry) {
            return Arrays.asList(entry.getKey(), entry.getValue());
        }
        var parts = new ArrayList<Object>();
        for (Field field : HASHED_FIELDS.get(read.getClass())) {
            try {
                parts.add(field.get(read));
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e); // cannot happen: the field was made accessible
            }
        }
        return parts;
    }

    private static List<Field> hashedFields(Class<?> type) {
        var fields = new ArrayList<Field>();
        try {
            if (type.isArray() || type.getMethod("hashCode").getDeclaringClass() == Object.class) {
                return fields;
            }
            for (Class<?> c = type; c != null && !Reflection.isJdkClass(c); c = c.getSuperclass()) {
                for (Field field : c.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())
                            && !field.getType().isPrimitive()) {
                        field.setAccessible(true);
                        fields.add(field);
                    }
                }
            }
        } catch (NoSuchMethodException | InaccessibleObjectException e) {
            return fields; // the class is not accessible by reflection
        }
        return fields;
    }
}
