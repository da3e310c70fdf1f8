package org.gridspace.graph;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Creates records. A trusted copy gets the original's components as they are, because the canonical constructor has
 * already processed them. Untrusted components always pass that constructor. Stateless.
 */
final class RecordFactory {
    private static final ClassValue<MethodHandle> CONSTRUCTORS = new ClassCache<>(RecordFactory::constructor);

    private static final ClassValue<RecordComponent[]> COMPONENTS = new ClassCache<>(Class::getRecordComponents);

    private static final ClassValue<long[]> OFFSETS = new ClassCache<>(RecordFactory::offsets);

    /** The conversions between primitive numbers that never change a value, as pairs of type codes. */
    private static final Set<String> EXACT =
            Set.of("BS", "BI", "BJ", "BF", "BD", "SI", "SJ", "SF", "SD", "IJ", "ID", "FD");

    private RecordFactory() {}

    private static SerializedField[] fields(Class<?> type) {
        return ClassLayout.of(type).levels()[0].slots();
    }

    private static long[] offsets(Class<?> type) {
        SerializedField[] fields = fields(type);
        var offsets = new long[fields.length];
        for (int i = 0; i < offsets.length; i++) {
            offsets[i] = InternalUnsafeAccess.offset(type, fields[i].name());
        }
        return offsets;
    }

    /**
     * Creates a record from a trusted writer's component values, keyed by name. The constructor runs only if the writer
     * has another version of the record.
     */
    static Object restore(Class<?> type, Map<String, @Nullable Object> values) throws IOException {
        SerializedField[] fields = fields(type);
        long[] offsets = OFFSETS.get(type);
        Object record = UnsafeAccess.allocate(type);
        for (int i = 0; i < fields.length; i++) {
            SerializedField field = fields[i];
            Object value = values.get(field.name());
            if (value == null) {
                if (field.isPrimitive() || !values.containsKey(field.name())) {
                    return construct(type, values);
                }
            } else if (field.isPrimitive() && BoxedPrimitives.type(value) == field.type()) {
                UnsafeAccess.setNumber(record, offsets[i], field.type(), SerializedField.bits(value));
            } else if (field.accepts(value)) {
                UnsafeAccess.set(record, offsets[i], value);
            } else {
                return construct(type, values);
            }
        }
        VarHandle.releaseFence(); // as at the end of a constructor that sets final fields
        return record;
    }

    /**
     * Creates a record with its canonical constructor.
     *
     * @throws RefusedClassException if the constructor changes a component, which would be a wrong value
     */
    static Object constructUntrusted(Class<?> type, Map<String, @Nullable Object> values) throws IOException {
        Object record = construct(type, values);
        for (SerializedField field : fields(type)) {
            if (values.containsKey(field.name()) && !holds(record, field, values.get(field.name()))) {
                throw RefusedClassException.ofChangedComponent(type, field.name());
            }
        }
        return record;
    }

    private static boolean holds(Object record, SerializedField field, @Nullable Object given) {
        if (field.isPrimitive()) {
            return given == null
                    || BoxedPrimitives.type(given) != field.type()
                    || field.numberOf(record) == SerializedField.bits(given)
                    || field.isNamedLikeHashCode();
        }
        Object held = field.get(record);
        return held == given || new StateComparison(StateComparison.Tolerance.OTHER_COLLECTIONS).isSame(given, held);
    }

    private static MethodHandle constructor(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        for (int i = 0; i < types.length; i++) {
            types[i] = components[i].getType();
        }
        try {
            Constructor<?> canonical = type.getDeclaredConstructor(types);
            MethodHandle made = canonical.trySetAccessible()
                    ? MethodHandles.lookup().unreflectConstructor(canonical)
                    : UnsafeAccess.TrustedLookup.ALL.unreflectConstructor(canonical);
            return spreading(made.asFixedArity()); // the last component may be varargs
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e); // cannot happen: every record has a canonical constructor
        }
    }

    /** Adapts a factory so that it takes its arguments as an {@code Object[]} and returns an {@code Object}. */
    static MethodHandle spreading(MethodHandle factory) {
        return factory.asType(factory.type().generic())
                .asSpreader(Object[].class, factory.type().parameterCount());
    }

    private static boolean fits(@Nullable Object value, Class<?> type) {
        if (value == null || !type.isPrimitive()) {
            return value == null ? !type.isPrimitive() : type.isInstance(value);
        }
        String stored = String.valueOf(BoxedPrimitives.type(value));
        return stored.equals(type.descriptorString()) || EXACT.contains(stored + type.descriptorString());
    }

    private static Object construct(Class<?> type, Map<String, @Nullable Object> values) throws IOException {
        RecordComponent[] components = COMPONENTS.get(type);
        @Nullable Object[] arguments = new @Nullable Object[components.length];
        for (int i = 0; i < arguments.length; i++) {
            Object value = values.get(components[i].getName());
            Class<?> wanted = components[i].getType();
            if (values.containsKey(components[i].getName()) && !fits(value, wanted)) {
                throw ChangedFields.retyped(type, components[i].getName());
            }
            arguments[i] = value == null && wanted.isPrimitive()
                    ? SerializedField.boxed(wanted.descriptorString().charAt(0), 0)
                    : value;
        }
        try {
            return (Object) CONSTRUCTORS.get(type).invokeExact(arguments);
        } catch (Throwable e) {
            throw InvocationFailures.invalid("cannot create an instance of " + type.getName(), e);
        }
    }
}
