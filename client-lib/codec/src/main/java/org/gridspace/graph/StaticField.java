package org.gridspace.graph;

import java.lang.ref.WeakReference;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A static field that may hold a constant or a singleton. Reading it does not initialize its class. Thread-safe. */
final class StaticField implements Comparable<StaticField> {
    private static final Set<String> GETTER_NOUNS = Set.of("default", "empty", "global", "of", "shared", "singleton");

    private static final ClassValue<List<StaticField>> DECLARED = new ClassCache<>(StaticField::declared);

    final Field field;
    private final Object base;
    private final long offset;

    /** The method that creates the value when it is first called, or null if the field is not such a singleton. */
    private final @Nullable Method accessor;

    private volatile @Nullable WeakReference<Object> received;

    private StaticField(Field field) {
        this.field = field;
        this.base = UnsafeAccess.staticBase(field);
        this.offset = UnsafeAccess.staticOffset(field);
        boolean mayBeLazy = !isFinal() && Modifier.isPrivate(field.getModifiers()) && isInNestOf(field.getType());
        this.accessor = mayBeLazy ? accessor(field) : null;
    }

    static List<StaticField> declaredBy(Class<?> owner) {
        return DECLARED.get(owner);
    }

    private static List<StaticField> declared(Class<?> owner) {
        List<StaticField> found = new ArrayList<>();
        try {
            for (Field field : DeclaredFields.of(owner)) {
                Class<?> type = field.getType();
                boolean mayHoldObject = !type.isPrimitive() && !type.isEnum() && type != String.class;
                boolean isVisible = !ClassLayout.isJdk(owner) || Modifier.isPublic(field.getModifiers());
                if (Modifier.isStatic(field.getModifiers()) && mayHoldObject && isVisible && !field.isSynthetic()) {
                    found.add(new StaticField(field));
                }
            }
        } catch (LinkageError e) {
            return List.of(); // the class cannot be linked, so it has no values
        }
        return found;
    }

    /** Returns the static getter of a field, or null if there is none or the class also has a setter. */
    private static @Nullable Method accessor(Field field) {
        Method found = null;
        try {
            for (Method method : field.getDeclaringClass().getDeclaredMethods()) {
                if (!Modifier.isStatic(method.getModifiers()) || Modifier.isPrivate(method.getModifiers())) {
                    continue;
                }
                Class<?> result = method.getReturnType();
                if (result == void.class && List.of(method.getParameterTypes()).contains(field.getType())) {
                    return null;
                }
                boolean isGetter = method.getParameterCount() == 0
                        && result != Object.class
                        && result.isAssignableFrom(field.getType());
                if (isGetter && rank(method, field) > (found == null ? 0 : rank(found, field))) {
                    found = method;
                }
            }
        } catch (LinkageError e) {
            return null; // a method signature refers to a missing class
        }
        return found;
    }

    /** Rates the name of a method as that of the field's getter. A method with rank 0 may do any work, and is not called. */
    private static int rank(Method method, Field field) {
        String name = method.getName().toLowerCase(Locale.ROOT);
        String noun = name.startsWith("get") ? name.substring("get".length()) : name;
        if (name.startsWith("new") || name.startsWith("create")) {
            return 0;
        } else if (noun.endsWith("instance")
                || noun.equalsIgnoreCase(field.getName().replace("_", ""))) {
            return 2;
        }
        return GETTER_NOUNS.contains(noun)
                        || field.getType().getName().toLowerCase(Locale.ROOT).endsWith(noun)
                ? 1
                : 0;
    }

    /** Returns whether a class and the field's class are the same or are nested in the same class. */
    private boolean isInNestOf(Class<?> type) {
        return outermost(type).equals(outermost(field.getDeclaringClass()));
    }

    /** Uses the name, because classes for Java 8 have no nests. */
    private static String outermost(Class<?> type) {
        String name = type.getName();
        int nested = name.indexOf('$');
        return nested < 0 ? name : name.substring(0, nested);
    }

    Class<?> owner() {
        return field.getDeclaringClass();
    }

    /** Returns a name such as {@code org.acme.Unit#METER}. */
    String name() {
        return owner().getName().concat("#").concat(field.getName());
    }

    boolean isFinal() {
        return Modifier.isFinal(field.getModifiers());
    }

    /** Returns whether the field keeps its value once it has one. */
    boolean isConstant() {
        return isFinal() || accessor != null;
    }

    /** Returns whether other code cannot create further instances of the value's class, or is not meant to. */
    boolean holdsSingleton(Object value) {
        if (accessor != null || !isInNestOf(value.getClass())) {
            return accessor != null;
        }
        try {
            for (Constructor<?> constructor : value.getClass().getDeclaredConstructors()) {
                if (!constructor.isSynthetic() && !Modifier.isPrivate(constructor.getModifiers())) {
                    return false;
                }
            }
            return true;
        } catch (LinkageError e) {
            return false; // a constructor refers to a missing class
        }
    }

    @Nullable
    Object value() {
        return UnsafeAccess.get(base, offset);
    }

    /** Makes the class create a lazily initialized singleton, if it has not done so yet. */
    void createValue() throws ReflectiveOperationException {
        if (accessor != null && value() == null && accessor.trySetAccessible()) {
            accessor.invoke(null);
        }
    }

    /** Returns the latest copy of the value that the field has in the program, or null if none is in use here. */
    @Nullable
    Object received() {
        WeakReference<Object> reference = received;
        return reference == null ? null : reference.get();
    }

    void receive(Object copy) {
        received = new WeakReference<>(copy);
    }

    /** Orders final fields first. The order does not depend on the process. */
    @Override
    public int compareTo(StaticField other) {
        return isFinal() == other.isFinal() ? name().compareTo(other.name()) : isFinal() ? -1 : 1;
    }
}
