package org.gridspace.graph;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Follows the copy of an object whose constructor has stored a hash code that is valid only in the writer's process. The
 * reader computes it again: with a method of the class that does so, or else with a constructor that yields an object
 * with the same data.
 */
final class Rehashed extends StandIn {
    /** Limits the search for the order in which a constructor takes the fields. */
    private static final int MAX_CALLS = 24;

    private static final ClassValue<Recipes> RECIPES = new ClassCache<>(Recipes::new);

    private final Object copy;

    /** The methods and constructors that may compute the hash code, in an order that all processes share. */
    private static final class Recipes {
        final Map<String, Method> methods = new TreeMap<>();
        final Map<String, Constructor<?>> constructors = new TreeMap<>();
        final List<SerializedField> fields = new ArrayList<>();

        Recipes(Class<?> type) {
            fields.addAll(List.of(ClassLayout.fieldsOnly(type).references()));
            fields.addAll(List.of(ClassLayout.fieldsOnly(type).numbers()));
            if (!HierarchyLevel.canBeReflected(type)) {
                return;
            }
            for (Method method : type.getDeclaredMethods()) {
                if (!type.isRecord() && mayComputeHashCode(method) && method.trySetAccessible()) {
                    methods.put(method.getName(), method);
                }
            }
            for (Constructor<?> constructor : type.getDeclaredConstructors()) {
                if (!hasStaticState(type) && constructor.trySetAccessible()) {
                    constructors.put(constructor.toString(), constructor);
                }
            }
        }
    }

    Rehashed(Object copy) {
        this.copy = copy;
    }

    private static boolean mayComputeHashCode(Method method) {
        return method.getReturnType() == int.class
                && method.getParameterCount() == 0
                && (method.getModifiers() & (Modifier.STATIC | Modifier.PUBLIC)) == 0
                && method.getName().toLowerCase(Locale.ROOT).contains("hash");
    }

    /** Returns whether a class has a counter or a registry, which a further call of its constructor might change. */
    private static boolean hasStaticState(Class<?> type) {
        for (Field field : type.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()) {
                Object value = UnsafeFieldAccessor.constant(field);
                boolean mayChange = value instanceof Collection || value instanceof Map || value instanceof Number;
                if (field.getType().isPrimitive()
                        ? !Modifier.isFinal(field.getModifiers())
                        : mayChange && !Immutability.of(value, null)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns an object with the same data and this process's hash code, or null if there is no way to get one. */
    static @Nullable Object recompute(Object object) {
        SerializedField hash = UnstableHashCodeDetector.hashField(ClassLayout.fieldsOnly(object.getClass()));
        if (hash == null) {
            return null;
        }
        Recipes recipes = RECIPES.get(object.getClass());
        for (Method method : recipes.methods.values()) {
            Object made = withResultOf(method, object, hash);
            if (made != null) {
                return made;
            }
        }
        for (Constructor<?> constructor : recipes.constructors.values()) {
            Object made = new Replay(object, hash, constructor).tryFrom(0, recipes.fields);
            if (made != null) {
                return made;
            }
        }
        return null;
    }

    private static @Nullable Object withResultOf(Method method, Object object, SerializedField hash) {
        Object made = UnsafeAccess.copy(object, ClassLayout.fieldsOnly(object.getClass()));
        UnsafeAccess.setNumber(made, hash.offset(), 'I', 0);
        try {
            int computed = (Integer) method.invoke(made);
            UnsafeAccess.setNumber(made, hash.offset(), 'I', computed);
            return computed == 0 ? null : made; // a getter returns the zero
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    /** Searches for the fields that are the arguments of a constructor. */
    private static final class Replay {
        private final Object object;
        private final SerializedField hash;
        private final Constructor<?> constructor;
        private final Class<?>[] parameters;
        private final @Nullable Object[] arguments;
        private int calls;

        Replay(Object object, SerializedField hash, Constructor<?> constructor) {
            this.object = object;
            this.hash = hash;
            this.constructor = constructor;
            this.parameters = constructor.getParameterTypes();
            this.arguments = new Object[parameters.length];
        }

        @Nullable
        Object tryFrom(int place, List<SerializedField> unused) {
            if (place == parameters.length) {
                return call();
            }
            boolean hasFound = false;
            for (int i = 0; i < unused.size() && calls < MAX_CALLS; i++) {
                SerializedField field = unused.get(i);
                if (parameters[place].isAssignableFrom(field.declaredType())) {
                    hasFound = true;
                    arguments[place] = field.isPrimitive()
                            ? SerializedField.boxed(field.type(), field == hash ? 0 : field.numberOf(object))
                            : field.get(object);
                    List<SerializedField> rest = new ArrayList<>(unused);
                    rest.remove(i);
                    Object made = tryFrom(place + 1, rest);
                    if (made != null) {
                        return made;
                    }
                }
            }
            calls += hasFound ? 0 : 1;
            return null;
        }

        private @Nullable Object call() {
            calls++;
            try {
                Object made = constructor.newInstance(arguments);
                var comparison = new StateComparison(StateComparison.Tolerance.NAMED_HASH_CODES);
                return hash.numberOf(made) != 0 && comparison.isSame(object, made) ? made : null;
            } catch (ReflectiveOperationException e) {
                return null; // the constructor rejects the arguments in this order
            }
        }
    }

    /** Returns the objects whose hash codes the conversion may compute. */
    Collection<?> parts() {
        return UntrustedKeyChecker.parts(copy, null);
    }

    /** Runs code of the class on the data, as its deserialization methods would. */
    @Override
    void checkUntrusted(AllowedClasses allowed) throws RefusedClassException {
        Class<?> type = copy.getClass();
        if (!allowed.allowsHooks(type) || !UntrustedKeyChecker.hasValueHashCode(type)) {
            throw HooksRequired.refusal(type);
        }
    }

    @Override
    Object original() {
        Object made = recompute(copy);
        if (made == null) {
            StoredHashCodes.warnOfField(copy.getClass());
        }
        return made == null ? copy : made;
    }
}
