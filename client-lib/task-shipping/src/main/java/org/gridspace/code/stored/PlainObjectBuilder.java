package org.gridspace.code.stored;

import java.io.InvalidClassException;
import java.io.InvalidObjectException;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.gridspace.codec.DeclaredChanges;
import org.jspecify.annotations.Nullable;

/**
 * Builds one non-serializable object from its field values. A record is created with its canonical constructor; any
 * other object is allocated without running a constructor. Confined to one thread.
 */
final class PlainObjectBuilder {
    private final Class<?> type;
    private final List<Field> fields = new ArrayList<>();
    private final @Nullable Object instance;

    private PlainObjectBuilder(Class<?> type) throws InvalidObjectException {
        this.type = type;
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            for (Field field : each.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    fields.add(field);
                }
            }
        }
        this.instance = type.isRecord() ? null : empty(type);
    }

    static PlainObjectBuilder of(Class<?> type) throws InvalidObjectException {
        return new PlainObjectBuilder(type);
    }

    private static Object empty(Class<?> type) throws InvalidObjectException {
        try {
            return ObjectInstantiator.empty(type);
        } catch (ReflectiveOperationException | LinkageError e) {
            throw invalid(type, e);
        }
    }

    private static InvalidObjectException invalid(Class<?> type, Throwable cause) {
        var invalid = new InvalidObjectException("cannot create an instance of " + type.getName() + ": " + cause);
        invalid.initCause(cause);
        return invalid;
    }

    /** Returns the allocated object, whose fields may not be set yet, or null for a record. */
    @Nullable
    Object instance() {
        return instance;
    }

    /** Applies the changes that the class declares. */
    List<Copy.Part> withLocalNames(List<Copy.Part> parts) throws InvalidClassException {
        List<String> names = DeclaredChanges.localNames(
                type,
                parts.stream().map(Copy.Part::field).toList(),
                fields.stream().map(Field::getName).toList());
        return IntStream.range(0, parts.size())
                .mapToObj(i -> new Copy.Part(
                        parts.get(i).owner(), names.get(i), parts.get(i).value()))
                .toList();
    }

    Object build(List<Copy.Part> parts) throws InvalidObjectException {
        try {
            if (instance == null) {
                return record(parts);
            }
            for (Copy.Part part : parts) {
                for (Field field : fields) {
                    if (field.getName().equals(part.field())
                            && field.getDeclaringClass().getName().equals(part.owner())) {
                        field.setAccessible(true);
                        field.set(instance, part.value() instanceof Copy copy ? copy.made() : part.value());
                    }
                }
            }
            return instance;
        } catch (IllegalAccessException | IllegalArgumentException | InaccessibleObjectException e) {
            throw invalid(type, e);
        }
    }

    private Object record(List<Copy.Part> parts) throws InvalidObjectException {
        Map<String, @Nullable Object> values = new HashMap<>();
        for (Copy.Part part : parts) {
            values.put(part.field(), part.value() instanceof Copy copy ? copy.made() : part.value());
        }
        try {
            return ObjectInstantiator.record(type, values::get);
        } catch (InvocationTargetException e) {
            throw invalid(type, e.getCause() == null ? e : e.getCause());
        } catch (ReflectiveOperationException | IllegalArgumentException | InaccessibleObjectException e) {
            throw invalid(type, e);
        }
    }
}
