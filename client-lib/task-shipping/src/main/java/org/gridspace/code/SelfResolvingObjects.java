package org.gridspace.code;

import java.io.IOException;
import java.io.Serializable;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gridspace.graph.ClassCache;
import org.gridspace.graph.ClassLayout;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.gridspace.graph.WriteHooks;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes objects whose serialization methods yield the reading process's own instance instead of a copy. Examples
 * are a singleton with {@code readResolve}, a Scala object and a Clojure var. Thread-safe.
 */
final class SelfResolvingObjects {
    /** The methods through which an object replaces itself. */
    static final Set<String> METHODS = Set.of("writeReplace", "readResolve");

    private static final ClassValue<Boolean> REPLACES_ITSELF =
            new ClassCache<>(type -> Serializable.class.isAssignableFrom(type)
                    && !Enum.class.isAssignableFrom(type)
                    && !type.isHidden()
                    && levelsOutsideJdk(type).anyMatch(SelfResolvingObjects::declaresMethod));

    private static final ClassValue<AtomicReference<@Nullable Boolean>> VERDICTS = new ClassCache<>(
            type -> new AtomicReference<>(REPLACES_ITSELF.get(type) && isComparedByIdentity(type) ? null : false));

    private SelfResolvingObjects() {}

    /** Returns a class and its superclasses, as far as they do not belong to the JDK. */
    static Stream<Class<?>> levelsOutsideJdk(Class<?> type) {
        return Stream.iterate(type, each -> each != null && !ClassLayout.isJdk(each), Class::getSuperclass);
    }

    private static boolean declaresMethod(Class<?> type) {
        try {
            return Stream.of(type.getDeclaredMethods())
                    .anyMatch(method -> METHODS.contains(method.getName()) && method.getParameterCount() == 0);
        } catch (LinkageError e) {
            return false; // A method refers to an absent optional dependency.
        }
    }

    private static boolean isComparedByIdentity(Class<?> type) {
        try {
            return type.getMethod("equals", Object.class).getDeclaringClass() == Object.class;
        } catch (NoSuchMethodException | LinkageError e) {
            return false;
        }
    }

    /**
     * Returns whether an object resolves to itself and is compared by identity. The first instance of a class decides
     * for all, because this is asked for every object of a task.
     */
    static boolean includes(Object object) {
        AtomicReference<@Nullable Boolean> verdict = VERDICTS.get(object.getClass());
        Boolean known = verdict.get();
        if (known == null) {
            known = resolvesToItself(object, object.getClass().getClassLoader(), type -> true);
            verdict.set(known);
        }
        return known;
    }

    /**
     * Returns whether an object resolves to itself. The test serializes and deserializes the object.
     *
     * @param isRelevant is called for each class in the serialized form; the answer is false unless one matches
     */
    @SuppressWarnings("ReferenceEquality")
    static boolean resolvesToItself(Object object, ClassLoader loader, Predicate<Class<?>> isRelevant) {
        Class<?> type = object.getClass();
        if (!REPLACES_ITSELF.get(type)
                || (object instanceof Iterable || object instanceof Map) && !isComparedByIdentity(type)) {
            return false;
        }
        var hooks = new WriteHooks() {
            private boolean isMatched;

            @Override
            public void needs(Class<?> needed) {
                isMatched |= isRelevant.test(needed);
            }
        };
        try {
            byte[] bytes = ObjectGraph.write(object, hooks);
            return hooks.isMatched && ObjectGraph.read(bytes, loader, ReadHooks.TRUSTING) == object;
        } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError e) {
            return false; // The problem is reported if a task needs the object.
        }
    }
}
