package org.gridspace.graph;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads a field of any class, including the fields of lambdas and of the JDK. Thread-safe. */
public final class FieldReader {
    private static final ClassValue<Fields> FIELDS = new ClassCache<>(Fields::new);

    private final Field field;
    private final boolean isAccessible;

    /** The fields of a class and its superclasses, without those that a subclass hides. */
    private static final class Fields {
        final Map<String, FieldReader> byName = new LinkedHashMap<>();
        final List<FieldReader> ofInstances = new ArrayList<>();

        Fields(Class<?> type) {
            for (Class<?> each = type; each != null; each = each.getSuperclass()) {
                for (Field field : UnsafeFieldAccessor.declaredFields(each)) {
                    FieldReader reader = new FieldReader(field);
                    if (byName.putIfAbsent(field.getName(), reader) == null && !reader.isStatic()) {
                        ofInstances.add(reader);
                    }
                }
            }
        }
    }

    public FieldReader(Field field) {
        this.field = field;
        this.isAccessible = !ClassLayout.isJdk(field.getDeclaringClass()) && field.trySetAccessible();
    }

    /** Returns the reader of a declared or inherited field, or null if there is no field with that name. */
    public static @Nullable FieldReader of(Class<?> type, String name) {
        return FIELDS.get(type).byName.get(name);
    }

    /** Returns the declared and then the inherited instance fields. Those of a lambda are in capture order. */
    public static List<FieldReader> instanceFields(Class<?> type) {
        return Collections.unmodifiableList(FIELDS.get(type).ofInstances);
    }

    /** Returns whether the static initializer of a class has finished, so that reading its fields runs no code. */
    public static boolean isInitialized(Class<?> type) {
        return UnsafeAccess.isInitialized(type);
    }

    public Field field() {
        return field;
    }

    public String name() {
        return field.getName();
    }

    public boolean isFinal() {
        return Modifier.isFinal(field.getModifiers());
    }

    public boolean isStatic() {
        return Modifier.isStatic(field.getModifiers());
    }

    /** @param holder an instance of the declaring class, or null for a static field */
    public @Nullable Object get(@Nullable Object holder) {
        try {
            if (isAccessible) {
                return field.get(holder);
            } else if (holder == null) {
                return UnsafeAccess.TrustedLookup.ALL.unreflectGetter(field).invoke();
            }
            long offset = field.getType().isPrimitive() ? -1 : UnsafeAccess.offset(field);
            return offset < 0 ? SerializedField.reflected(field, holder) : UnsafeAccess.get(holder, offset);
        } catch (Throwable e) {
            InvocationFailures.throwUnchecked(e);
            throw new IllegalStateException(e); // cannot happen: a field getter throws no checked exception
        }
    }
}
