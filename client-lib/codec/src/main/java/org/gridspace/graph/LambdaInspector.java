package org.gridspace.graph;

import java.io.IOException;
import java.io.Serializable;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Inspects lambdas, whether or not they are serializable. Stateless. */
public final class LambdaInspector {
    private static final ClassValue<LambdaTarget> ORIGINS = new ClassCache<>(LambdaTarget::of);

    private LambdaInspector() {}

    public static boolean isLambda(Class<?> type) {
        return type.isHidden() && type.getName().contains("$$Lambda");
    }

    /** Returns the class that created the lambda. */
    static Class<?> capturingClass(Class<?> lambda) {
        String name = lambda.getName();
        try {
            return Class.forName(name.substring(0, name.indexOf("$$Lambda")), false, lambda.getClassLoader());
        } catch (ClassNotFoundException e) {
            return lambda.getNestHost(); // the capturing class cannot be loaded by name
        }
    }

    /** Returns the stand-in that is written in place of a lambda. */
    static StandIn standIn(Object lambda, WriteHooks writeHooks) {
        Class<?> type = lambda.getClass();
        SerializedLambda described = describe(lambda);
        for (int i = 0; i < described.getCapturedArgCount(); i++) {
            if (holdsAddress(type, described.getCapturedArg(i))) {
                throw new UnsendableObjectException(
                        lambda,
                        "its captured argument " + (i + 1) + " is the address of off-heap memory; "
                                + NativeAddresses.ADVICE);
            }
        }
        writeHooks.needs(described);
        return new LambdaForm(described, type, writeHooks.nameOf(described));
    }

    /** Returns the implementation method of a lambda and its captured values. */
    public static SerializedLambda describe(Object lambda) {
        SerializedLambda described = lambda instanceof Serializable ? described(lambda) : null;
        return described == null ? ORIGINS.get(lambda.getClass()).describe(captured(lambda)) : described;
    }

    /** Returns the serialized form that the lambda itself provides, or null if it provides none. */
    private static @Nullable SerializedLambda described(Object lambda) {
        MethodHandle replacing = ClassLayout.of(lambda.getClass()).replacing();
        try {
            return replacing != null && HierarchyLevel.replaced(replacing, lambda) instanceof SerializedLambda described
                    ? described
                    : null;
        } catch (IOException e) {
            return null;
        }
    }

    /** Returns whether two lambda classes call the same method, as a lambda and its copy do. */
    static boolean haveSameCode(Class<?> one, Class<?> other) {
        LambdaTarget first = ORIGINS.get(one);
        LambdaTarget second = ORIGINS.get(other);
        return first.functionalInterface() == second.functionalInterface()
                && first.owner().equals(second.owner())
                && first.name().equals(second.name())
                && first.descriptor().equals(second.descriptor());
    }

    /** Returns whether a value that a lambda has captured is the address of off-heap memory. */
    static boolean holdsAddress(Class<?> type, @Nullable Object value) {
        return value instanceof Long number
                && NativeAddresses.mayBeAddress(number)
                && NativeAddresses.isAddress(number, false, capturingClass(type));
    }

    static Object[] captured(Object lambda) {
        List<@Nullable Object> captured = new ArrayList<>();
        for (Field field : lambda.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                captured.add(SerializedField.reflected(field, lambda));
            }
        }
        return captured.toArray();
    }

    /** Returns the single abstract method of a functional interface. */
    static Method functionalMethod(Class<?> functionalInterface) {
        for (Method method : functionalInterface.getMethods()) {
            if (Modifier.isAbstract(method.getModifiers()) && !isObjectMethod(method)) {
                return method;
            }
        }
        throw new IllegalArgumentException(functionalInterface.getName() + " is not a functional interface");
    }

    private static boolean isObjectMethod(Method method) {
        try {
            Object.class.getMethod(method.getName(), method.getParameterTypes());
            return true;
        } catch (NoSuchMethodException e) {
            return false;
        }
    }
}
