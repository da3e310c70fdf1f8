package org.gridspace.codec;

import java.io.InvalidClassException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gridspace.graph.ChangedFields;
import org.gridspace.graph.GraphSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * Compares the elements in a deserialized value with the type arguments of its fields, which serialization does not store.
 * Otherwise, a {@code Set<Long>} that was stored as a {@code Set<Integer>} would contain none of its numbers. Single-use.
 */
public final class ElementTypeCheck {
    private static final ClassValue<Fields> FIELDS = new ClassValue<>() {
        @Override
        protected Fields computeValue(Class<?> type) {
            var all = new ArrayList<Field>();
            for (Class<?> c = type; !Reflection.isJdkClass(c) && !c.isEnum(); c = c.getSuperclass()) {
                Arrays.stream(c.getDeclaredFields())
                        .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                        .filter(field -> !field.getType().isPrimitive() && field.trySetAccessible())
                        .forEach(all::add);
            }
            return new Fields(all, List.of(TargetType.of(all.toArray(Field[]::new), TargetType.ANY)));
        }
    };

    private record Fields(List<Field> fields, List<TargetType> types) {}

    private record Held(
            Object value, TargetType type, @Nullable Field field) {}

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Held> next = new ArrayDeque<>();

    /** The number of further references to follow. A few hostile bytes can describe a huge collection. */
    private long budget;

    private ElementTypeCheck(long budget) {
        this.budget = budget;
    }

    /**
     * Returns a value that has been read from a number of bytes.
     *
     * @throws InvalidClassException if a field holds an object of the JDK where it declares another type
     */
    public static @Nullable Object require(@Nullable Object value, int bytes) throws InvalidClassException {
        var check = new ElementTypeCheck(bytes);
        check.add(value, TargetType.ANY, null);
        for (Held held = check.next.poll(); held != null; held = check.next.poll()) {
            try {
                check.addContents(held);
            } catch (IllegalAccessException | NoClassDefFoundError _) {
                // The value remains usable without the class of one of its fields.
            }
        }
        return value;
    }

    private void add(@Nullable Object value, TargetType type, @Nullable Field field) throws InvalidClassException {
        budget--;
        if (value == null) {
            return;
        } else if (field != null && type.misfit(value) != null && Reflection.isJdkClass(value.getClass())) {
            throw ChangedFields.retyped(field.getDeclaringClass(), field.getName());
        } else if (!GraphSnapshot.hasOnlyConstants(value.getClass())
                && !GraphSnapshot.isShared(value)
                && seen.add(value)) {
            next.add(new Held(value, type, field));
        }
    }

    private void addContents(Held held) throws InvalidClassException, IllegalAccessException {
        switch (held.value()) {
            case Object[] array -> addAll(Arrays.asList(array), 0, held);
            case Object own
            when !own.getClass().isArray() && !Reflection.isJdkClass(own.getClass()) -> {
                Fields declared = FIELDS.get(own.getClass());
                for (int i = 0; i < declared.fields().size(); i++) {
                    Field field = declared.fields().get(i);
                    add(field.get(own), declared.types().get(i), field);
                }
            }
            case Collection<?> elements -> addAll(elements, 0, held);
            case Optional<?> optional -> addAll(optional.stream().toList(), 0, held);
            case Map<?, ?> map -> {
                addAll(map.keySet(), 0, held);
                addAll(map.values(), 1, held);
            }
            default -> {}
        }
    }

    private void addAll(Collection<?> elements, int argument, Held held) throws InvalidClassException {
        for (var each = elements.iterator(); budget > 0 && each.hasNext(); ) {
            add(each.next(), held.type().argument(argument), held.field());
        }
    }
}
