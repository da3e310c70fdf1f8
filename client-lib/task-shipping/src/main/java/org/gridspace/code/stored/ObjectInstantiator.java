package org.gridspace.code.stored;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates instances of classes that Java serialization cannot instantiate. Stateless. */
public final class ObjectInstantiator {
    private static final String FACTORY = "sun.reflect.ReflectionFactory";

    private ObjectInstantiator() {}

    /** Allocates an instance without running any constructor of its class. All fields have their default values. */
    public static Object empty(Class<?> type) throws ReflectiveOperationException {
        Class<?> factory =
                Class.forName(FACTORY); // From the module jdk.unsupported, which exports it for this purpose.
        Object made = factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                .invoke(factory.getMethod("getReflectionFactory").invoke(null), type, Object.class.getConstructor());
        return ((Constructor<?>) made).newInstance();
    }

    /**
     * Creates a record with its canonical constructor.
     *
     * @param values returns the value of a component, given its name
     */
    public static Object record(Class<?> type, Function<String, @Nullable Object> values)
            throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        @Nullable Object[] arguments = new @Nullable Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            arguments[i] = values.apply(components[i].getName());
        }
        Constructor<?> canonical = type.getDeclaredConstructor(types);
        canonical.setAccessible(true);
        return canonical.newInstance(arguments);
    }
}
