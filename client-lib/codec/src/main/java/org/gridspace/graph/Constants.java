package org.gridspace.graph;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the static final field, if any, whose value is a given object. Library constants are often compared by
 * identity, so they are sent as the name of their field. Stateless.
 */
final class Constants {
    private static final ClassValue<Field[]> FIELDS = new ClassCache<>(Constants::fields);

    private Constants() {}

    private static Field[] fields(Class<?> type) {
        Field[] declared = DeclaredFields.of(type);
        int count = 0;
        for (Field field : declared) {
            if (isConstant(field)) {
                declared[count++] = field;
            }
        }
        return java.util.Arrays.copyOf(declared, count);
    }

    private static boolean isConstant(Field field) {
        return Modifier.isStatic(field.getModifiers())
                && Modifier.isFinal(field.getModifiers())
                && !field.getType().isPrimitive();
    }

    /** Returns the class that is most likely to declare constants of the given type. */
    static Class<?> home(Class<?> type) {
        if (LambdaInspector.isLambda(type)) {
            return LambdaInspector.capturingClass(type);
        }
        Class<?> outer = type.isAnonymousClass() ? type.getEnclosingClass() : null;
        return outer == null ? type : outer;
    }

    /** Returns whether a class declares a static final field of exactly its own type. */
    static boolean hasOwn(Class<?> type) {
        for (Field field : FIELDS.get(type)) {
            if (field.getType() == type) {
                return true;
            }
        }
        return false;
    }

    /** Returns the static final field of {@code home} that holds the object, or null if there is none. */
    static @Nullable Field fieldOf(Object object, Class<?> home) {
        for (Field field : FIELDS.get(home)) {
            if (field.getType().isInstance(object) && UnsafeAccess.constant(field) == object) {
                return field;
            }
        }
        return null;
    }

    /** Returns whether to send a library's constant to the reader for untrusted data by name: a copy will not do, or the name is accepted. */
    static boolean needsName(Object constant) {
        return StandInSelector.isComparedByIdentity(constant.getClass()) || Immutability.of(constant, null);
    }

    /** Stand-in that resolves to the value of a static final field in the reading process. */
    static final class Constant extends StandIn {
        private final Class<?> owner;
        private final String name;

        Constant(Field field) {
            owner = field.getDeclaringClass();
            name = field.getName();
        }

        @Override
        Object original() throws IOException {
            try {
                Field field = DeclaredFields.named(owner, name);
                if (!isConstant(field)) {
                    throw missing();
                }
                Class.forName(owner.getName(), true, owner.getClassLoader());
                return UnsafeAccess.constant(field);
            } catch (NoSuchFieldException | ClassNotFoundException e) {
                throw missing();
            }
        }

        /** Accepts only immutable constants of the JDK and of allowed libraries. */
        @Override
        void checkUntrusted(AllowedClasses allowed) throws IOException {
            if (allowed.isAccepted(owner)) {
                return;
            }
            boolean isReadable = allowed.allowsInstances(owner) && !allowed.allowsHooks(owner);
            if (!isReadable || !Immutability.of(original(), allowed)) {
                throw new RefusedClassException(
                        owner, "has the static field " + name + ", to which an untrusted worker may not refer");
            }
        }

        private InvalidObjectException missing() {
            return new InvalidObjectException("the local version of " + owner.getName() + " has no constant " + name);
        }
    }
}
