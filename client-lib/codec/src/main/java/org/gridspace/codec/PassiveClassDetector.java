package org.gridspace.codec;

import java.io.Externalizable;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.text.Format;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Detects passive classes, which run no code on the received data when they are deserialized. The only code that runs
 * is the code that runs for any new instance: static initializers, no-arg constructors and, for a record, the canonical
 * constructor. Stateless.
 */
final class PassiveClassDetector {
    private static final ClassValue<Boolean> PASSIVE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return computeIsPassive(type);
        }
    };

    private PassiveClassDetector() {}

    /** Returns whether a non-JDK class is passive. */
    static boolean isPassive(Class<?> type) {
        return PASSIVE.get(type);
    }

    /** Returns whether the class itself, ignoring its superclasses, customizes deserialization. */
    static boolean customizesDeserialization(Class<?> type) {
        return Externalizable.class.isAssignableFrom(type)
                || Reflection.declaredMethod(type, "readObject", ObjectInputStream.class)
                || Reflection.declaredMethod(type, "readObjectNoData")
                || Reflection.declaredMethod(type, "readResolve");
    }

    private static boolean computeIsPassive(Class<?> type) {
        if (type.isInterface()) {
            return true; // only a declared type; it is never instantiated
        }
        if (!addsNoHooks(type, superclass -> false)) {
            return false;
        }
        if (type.isEnum() && isContainer(type)) {
            return false; // its constants may override methods
        }
        boolean isCalledByJdk = isContainer(type)
                || Format.class.isAssignableFrom(type); // a Format calls its own methods while it is read
        return !(isCalledByJdk && overridesJdkMethod(type));
    }

    /** Returns whether neither a class nor any of its untrusted superclasses has code that deserialization runs. */
    static boolean addsNoHooks(Class<?> type, Predicate<Class<?>> isTrusted) {
        if (Proxy.isProxyClass(type) || type.isHidden() || type.isInterface()) {
            return false;
        }
        Class<?> own = type;
        while (!Reflection.isJdkClass(own)) {
            if (isTrusted.test(own)) {
                return true;
            } else if (customizesDeserialization(own) || Reflection.declaredMethod(own, "finalize")) {
                return false;
            }
            own = own.getSuperclass();
        }
        return !Serializable.class.isAssignableFrom(own) || SafeJdkClasses.isData(own);
    }

    /** Returns whether the class has the compiler-generated method that deserializes lambdas. */
    static boolean deserializesLambdas(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods())
                .anyMatch(m -> m.getName().equals("$deserializeLambda$") && m.isSynthetic());
    }

    /** Returns whether JDK collections may query an instance for its elements while they are deserialized. */
    static boolean isContainer(Class<?> type) {
        return Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)
                || Map.Entry.class.isAssignableFrom(type);
    }

    private static boolean overridesJdkMethod(Class<?> type) {
        Set<Class<?>> types = new HashSet<>();
        addTypes(type, types);
        Set<String> known = new HashSet<>();
        types.stream().filter(Reflection::isJdkClass).forEach(t -> known.addAll(signatures(t)));
        return types.stream()
                .filter(t -> !Reflection.isJdkClass(t))
                .anyMatch(t -> signatures(t).stream().anyMatch(known::contains));
    }

    private static void addTypes(@Nullable Class<?> type, Set<Class<?>> types) {
        if (type != null && types.add(type)) {
            addTypes(type.getSuperclass(), types);
            for (Class<?> each : type.getInterfaces()) {
                addTypes(each, types);
            }
        }
    }

    /** Returns the signatures of the non-private instance methods that the class declares. */
    private static List<String> signatures(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(m -> (m.getModifiers() & (Modifier.STATIC | Modifier.PRIVATE)) == 0)
                .map(m -> m.getName() + Arrays.toString(m.getParameterTypes()))
                .toList();
    }
}
