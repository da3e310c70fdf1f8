package org.gridspace.code.result;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Makes objects of classes that Java serialization wouldn't. Stateless. */
public final class Instances {
    private static final String FACTORY = "sun.reflect.ReflectionFactory";

    private Instances() {}

    /** An object without any content: no constructor of its class runs. */
    public static Object empty(Class<?> type) throws ReflectiveOperationException {
        Class<?> factory = Class.forName(FACTORY); // of the module jdk.unsupported, which is made for this
        Object made = factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                .invoke(factory.getMethod("getReflectionFactory").invoke(null), type, Object.class.getConstructor());
        return ((Constructor<?>) made).newInstance();
    }

    /**
     * A record, by its constructor.
     *
     * @param values gives that of each component, by its name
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
