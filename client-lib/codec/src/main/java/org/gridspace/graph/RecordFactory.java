package org.gridspace.graph;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates records with their canonical constructors. Stateless. */
final class RecordFactory {
    private static final ClassValue<MethodHandle> CONSTRUCTORS = new ClassValue<>() {
        @Override
        protected MethodHandle computeValue(Class<?> type) {
            return constructor(type);
        }
    };

    private static final ClassValue<RecordComponent[]> COMPONENTS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            return type.getRecordComponents();
        }
    };

    private RecordFactory() {}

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

    /** Creates a record from component values keyed by name. */
    static Object make(Class<?> type, Map<String, @Nullable Object> values) throws IOException {
        RecordComponent[] components = COMPONENTS.get(type);
        @Nullable Object[] arguments = new @Nullable Object[components.length];
        for (int i = 0; i < arguments.length; i++) {
            Object value = values.get(components[i].getName());
            Class<?> wanted = components[i].getType();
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
