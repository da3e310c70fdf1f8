package org.gridspace.code;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.graph.ClassCache;
import org.gridspace.graph.UnsafeFieldAccessor;
import org.jspecify.annotations.Nullable;

/**
 * Finds the class that identifies the program of a task. This is the class of the task's function, unless the function
 * is a wrapper from the JDK or a library, such as the result of {@code andThen}. Stateless.
 */
public final class ProgramClassFinder {
    /** Limits the search, because a wrapper may also hold a lot of data. */
    private static final int MAX_OBJECTS = 256;

    /** Caches the answer, because every submission asks. */
    private static final ClassValue<Boolean> IS_JDK_OR_TASK_API = new ClassCache<>(type -> {
        Class<?> home = homeOf(type);
        return home.getClassLoader() == null
                || Proxy.isProxyClass(home)
                || ClassShippingRules.isProvidedBySandbox(home.getName().replace('.', '/'));
    });

    private static final ClassValue<Boolean> IS_FUNCTION = new ClassCache<>(ProgramClassFinder::isFunctionType);

    private ProgramClassFinder() {}

    private static boolean isFunctionType(Class<?> type) {
        return type.isHidden()
                || type == InvocationHandler.class
                || type.isInterface() && type.isAnnotationPresent(FunctionalInterface.class)
                || type.getSuperclass() != null && IS_FUNCTION.get(type.getSuperclass())
                || Stream.of(type.getInterfaces()).anyMatch(IS_FUNCTION::get);
    }

    /**
     * Returns the class of the program's object that is nearest to the function, or else that of the function.
     *
     * @param creator the class that created the executor
     */
    public static Class<?> find(Object function, Class<?> creator) {
        Class<?> outermost = function.getClass();
        if (isProgram(outermost, creator)) {
            return outermost;
        }
        // Any other class may be the task of a second project, which holds data of the first.
        boolean acceptsData = IS_JDK_OR_TASK_API.get(outermost);
        List<Object> found = new ArrayList<>(List.of(function));
        for (int i = 0; i < found.size(); i++) {
            Class<?> type = found.get(i).getClass();
            if (isProgram(type, creator) && (acceptsData || isFunction(found.get(i)))) {
                return type;
            } else if (found.size() < MAX_OBJECTS) {
                heldBy(found.get(i))
                        .filter(held -> held != null && !ImmutableValues.isImmutable(held))
                        .filter(held -> !(held instanceof ClassLoader || held instanceof Thread))
                        .limit(MAX_OBJECTS - found.size())
                        .forEach(found::add);
            }
        }
        return outermost;
    }

    private static Stream<@Nullable Object> heldBy(Object holder) {
        return holder instanceof Object[] array
                ? Stream.of(array).limit(MAX_OBJECTS)
                : UnsafeFieldAccessor.references(holder).stream();
    }

    /**
     * Returns whether a class belongs to a library, as opposed to the program, the JDK and the task API.
     *
     * @param creator the class that created the executor
     */
    public static boolean isFromLibrary(Class<?> type, Class<?> creator) {
        return !isJdkOrTaskApi(type) && !isProgram(type, creator);
    }

    static boolean isJdkOrTaskApi(Class<?> type) {
        return IS_JDK_OR_TASK_API.get(type);
    }

    private static boolean isProgram(Class<?> type, Class<?> creator) {
        if (type.isArray() || IS_JDK_OR_TASK_API.get(type)) {
            return false;
        }
        Class<?> home = homeOf(type);
        return !ClassShippingRules.isJar(ClassFile.locationOf(home))
                || ClassShippingRules.forTaskClass(creator).isProgram(home);
    }

    /** Returns the class itself, or for a lambda the class that declares it. */
    static Class<?> homeOf(Class<?> type) {
        return type.isHidden() ? type.getNestHost() : type;
    }

    static boolean isFunction(Object object) {
        return IS_FUNCTION.get(object.getClass());
    }
}
