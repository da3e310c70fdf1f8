package org.gridspace.graph;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/** Constants of libraries, which are compared by what they are: they travel by the name of their field. No state. */
final class Constants {
    private static final ClassValue<Field[]> FIELDS = new ClassValue<>() {
        @Override
        protected Field[] computeValue(Class<?> type) {
            return fields(type);
        }
    };

    private Constants() {}

    private static Field[] fields(Class<?> type) {
        Field[] declared = type.getDeclaredFields();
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

    /** The class whose constants may be of that type. */
    static Class<?> home(Class<?> type) {
        if (Lambdas.isLambda(type)) {
            return Lambdas.home(type);
        }
        Class<?> outer = type.isAnonymousClass() ? type.getEnclosingClass() : null;
        return outer == null ? type : outer;
    }

    /** The constant that holds an object; null if none does. */
    static @Nullable Field fieldOf(Object object, Class<?> home) {
        for (Field field : FIELDS.get(home)) {
            if (field.getType().isInstance(object) && Memory.constant(field) == object) {
                return field;
            }
        }
        return null;
    }

    /** Finds one again. */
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
                Field field = owner.getDeclaredField(name);
                if (!isConstant(field)) {
                    throw missing();
                }
                Class.forName(owner.getName(), true, owner.getClassLoader());
                return Memory.constant(field);
            } catch (NoSuchFieldException | ClassNotFoundException e) {
                throw missing();
            }
        }

        /** Returns the constant if an untrusted writer may name it: it must belong to the JDK and be immutable. */
        Object immutableOriginal() throws IOException {
            Object value = owner.getClassLoader() == null ? original() : null;
            if (value == null || !Harmless.isImmutableConstant(value)) {
                throw new InvalidObjectException(
                        "an untrusted worker may not refer to the static field " + owner.getName() + "." + name);
            }
            return value;
        }

        private InvalidObjectException missing() {
            return new InvalidObjectException(owner.getName() + " has no constant " + name + " here");
        }
    }
}
