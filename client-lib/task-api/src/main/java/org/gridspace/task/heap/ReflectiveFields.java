package org.gridspace.task.heap;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Uses reflection to access the fields of a shared object whose class Gridspace has not rewritten (woven). The fields
 * get the same numbers as in a woven class. Reads and writes of such fields are not intercepted, so the object may be
 * used only inside {@link SharedHeap#within}. Immutable.
 */
final class ReflectiveFields implements Woven {
    private static final ThreadLocal<Boolean> ALLOWED = ThreadLocal.withInitial(() -> false);
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Class<?>> levels = new ArrayList<>();
            for (Class<?> level = type; HeapObject.class != level.getSuperclass(); level = level.getSuperclass()) {
                levels.add(level);
            }
            Collections.reverse(levels);
            List<Field> fields = new ArrayList<>();
            for (Class<?> level : levels) {
                for (Field field : level.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())) {
                        field.setAccessible(true);
                        fields.add(field);
                    }
                }
            }
            return List.copyOf(fields);
        }
    };

    private final HeapObject object;
    private final List<Field> fields;

    ReflectiveFields(HeapObject object) {
        this.object = object;
        this.fields = FIELDS.get(object.getClass());
    }

    /** Runs a constructor with permission to create instances of unwoven shared classes. */
    static <T> T make(Supplier<T> constructor) {
        boolean before = ALLOWED.get();
        ALLOWED.set(true);
        try {
            return constructor.get();
        } finally {
            ALLOWED.set(before);
        }
    }

    /** Returns whether the calling thread may create instances of unwoven shared classes. */
    static boolean areAllowed() {
        return ALLOWED.get();
    }

    @Override
    public @Nullable Object sharedField(int number) {
        try {
            return fields.get(number).get(object);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e); // cannot happen: the field was made accessible
        }
    }

    @Override
    public void sharedField(int number, @Nullable Object value) {
        try {
            fields.get(number).set(object, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e); // cannot happen: the field was made accessible
        } catch (IllegalArgumentException e) {
            throw new ClassCastException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public String sharedFields() {
        List<String> lines = new ArrayList<>();
        for (Field field : fields) {
            lines.add(field.getDeclaringClass().getName() + "." + field.getName() + " "
                    + field.getType().descriptorString());
        }
        return String.join("\n", lines);
    }
}
