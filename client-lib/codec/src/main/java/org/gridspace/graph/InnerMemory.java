package org.gridspace.graph;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;

/** Static fields of records and lambdas, which {@code sun.misc.Unsafe} doesn't tell: by what the JDK has for itself. No state. */
final class InnerMemory {
    private static final MethodHandle BASE = method("staticFieldBase", Object.class, Field.class);
    private static final MethodHandle OFFSET = method("staticFieldOffset", long.class, Field.class);
    private static final MethodHandle VALUE = method("getReference", Object.class, Object.class, long.class);

    private InnerMemory() {}

    private static MethodHandle method(String name, Class<?> result, Class<?>... parameters) {
        MethodHandles.Lookup all = Memory.Lookup.ALL;
        try {
            Class<?> type = Class.forName("jdk.internal.misc.Unsafe");
            Object its = all.findStatic(type, "getUnsafe", MethodType.methodType(type))
                    .invoke();
            return all.findVirtual(type, name, MethodType.methodType(result, parameters))
                    .bindTo(its);
        } catch (Throwable e) {
            Failures.throwUnchecked(e);
            throw new IllegalStateException("this Java's records can't be looked into", e);
        }
    }

    /** The value of a static field whose class has been initialized. */
    static Object constant(Field field) {
        try {
            Object base = (Object) BASE.invokeExact(field);
            return (Object) VALUE.invokeExact(base, (long) OFFSET.invokeExact(field));
        } catch (Throwable e) {
            Failures.throwUnchecked(e);
            throw new IllegalStateException(e); // they throw nothing
        }
    }
}
