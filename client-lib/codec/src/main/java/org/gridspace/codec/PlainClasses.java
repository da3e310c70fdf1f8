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
import org.jspecify.annotations.Nullable;

/**
 * Which classes are plain: while an object of theirs is read, none of their code gets to see what was sent. What runs of them is what runs for everybody who makes
 * one: static initializers and constructors without arguments, and of a record the constructor that takes its components. Stateless.
 */
final class PlainClasses {
    private static final ClassValue<Boolean> PLAIN = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return judge(type);
        }
    };

    private PlainClasses() {}

    /** Whether a class that isn't the JDK's is plain. */
    static boolean isPlain(Class<?> type) {
        return PLAIN.get(type);
    }

    /** Whether the class itself, not those that it extends, has a say in how its objects are read. */
    static boolean readsItself(Class<?> type) {
        return Externalizable.class.isAssignableFrom(type)
                || Platform.declaredMethod(type, "readObject", ObjectInputStream.class)
                || Platform.declaredMethod(type, "readObjectNoData")
                || Platform.declaredMethod(type, "readResolve");
    }

    private static boolean judge(Class<?> type) {
        if (type.isInterface()) {
            return true; // as what something is declared to be: nothing is made of it
        }
        if (Proxy.isProxyClass(type) || type.isHidden()) {
            return false;
        }
        Class<?> own = type;
        while (!Platform.isPlatform(own)) {
            if (readsItself(own) || Platform.declaredMethod(own, "finalize")) {
                return false;
            }
            own = own.getSuperclass();
        }
        boolean holdsData = !Serializable.class.isAssignableFrom(own) || JdkValues.isData(own);
        if (type.isEnum() && isContainer(type)) {
            return false; // its constants may have methods of their own
        }
        boolean isAsked = isContainer(type) || Format.class.isAssignableFrom(type); // formats call themselves
        return holdsData && !(isAsked && changesWhatTheJdkKnows(type));
    }

    /** Whether the compiler has put the method into it that makes lambdas again. */
    static boolean makesLambdas(Class<?> type) {
        return Arrays.stream(Platform.privileged(type::getDeclaredMethods))
                .anyMatch(m -> m.getName().equals("$deserializeLambda$") && m.isSynthetic());
    }

    /** Whether the JDK's collections may ask it for its elements while they are read. */
    static boolean isContainer(Class<?> type) {
        return Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)
                || Map.Entry.class.isAssignableFrom(type);
    }

    private static boolean changesWhatTheJdkKnows(Class<?> type) {
        Set<Class<?>> types = new HashSet<>();
        addTypes(type, types);
        Set<String> known = new HashSet<>();
        types.stream().filter(Platform::isPlatform).forEach(t -> known.addAll(signatures(t)));
        return types.stream()
                .filter(t -> !Platform.isPlatform(t))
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

    /** What can be called from outside and overridden. */
    private static List<String> signatures(Class<?> type) {
        return Arrays.stream(Platform.privileged(type::getDeclaredMethods))
                .filter(m -> (m.getModifiers() & (Modifier.STATIC | Modifier.PRIVATE)) == 0)
                .map(m -> m.getName() + Arrays.toString(m.getParameterTypes()))
                .toList();
    }
}
