package org.gridspace.graph;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Creates serializable replacements ({@link StandIn}) for Kryo's hash tables and for Guice's keys and type literals.
 * These objects depend on the identity hash code of a class, which differs between processes. Stateless.
 */
final class ByIdentity {
    /**
     * Joined at run time, because the build would rewrite a constant to the package of Gridspace's shaded copy of Kryo.
     */
    private static final String TABLE = String.join(".", "com", "esotericsoftware", "kryo", "util", "ObjectMap");

    private static final String KEY = "com.google.inject.Key";
    private static final String LITERAL = "com.google.inject.TypeLiteral";

    private ByIdentity() {}

    static boolean has(Class<?> type) {
        return UnsendableTypes.isA(type, TABLE) || UnsendableTypes.isA(type, KEY) || UnsendableTypes.isA(type, LITERAL);
    }

    static Object standIn(Object object) throws IOException {
        if (UnsendableTypes.isA(object.getClass(), TABLE)) {
            return new Table(object);
        }
        Class<?> type = object.getClass();
        while (!type.getName().equals(KEY) && !type.getName().equals(LITERAL)) {
            type = type.getSuperclass(); // the object is an instance of an anonymous subclass
        }
        return new Key(type, object);
    }

    private static Object call(Method method, @Nullable Object on, @Nullable Object... arguments) throws IOException {
        try {
            return method.invoke(on, arguments);
        } catch (InvocationTargetException e) {
            throw InvocationFailures.of(Objects.requireNonNullElse(e.getCause(), e));
        } catch (IllegalAccessException e) {
            throw new InvalidObjectException(
                    "cannot call " + method + ": it is not public in this version of the library");
        }
    }

    private static Method method(Class<?> of, String name, Class<?>... parameters) throws IOException {
        try {
            return of.getMethod(name, parameters);
        } catch (NoSuchMethodException e) {
            throw new InvalidObjectException(
                    "unsupported version of " + of.getName() + ", missing method " + e.getMessage());
        }
    }

    private static final class Table extends StandIn {
        private final Class<?> type;
        private final @Nullable Object[] keys;
        private final @Nullable Object[] values;

        Table(Object table) {
            type = table.getClass();
            keys = places(table, "keyTable");
            values = places(table, "valueTable");
        }

        private static @Nullable Object[] places(Object table, String name) {
            UnsafeFieldAccessor field = UnsafeFieldAccessor.of(table.getClass(), name);
            Object found = field == null ? null : field.get(table);
            return found instanceof Object[] places ? places : new Object[0];
        }

        @Override
        void checkUntrusted(AllowedClasses allowed) throws IOException {
            requireAccepted(allowed, type);
        }

        @Override
        Object original() throws IOException {
            Object table;
            try {
                Constructor<?> constructor = type.getDeclaredConstructor();
                constructor.setAccessible(true);
                table = constructor.newInstance();
            } catch (ReflectiveOperationException e) {
                throw new InvalidObjectException("cannot create an instance of " + type.getName() + ": " + e);
            }
            Method put = method(type, "put", Object.class, Object.class);
            for (int i = 0; i < Math.min(keys.length, values.length); i++) {
                if (keys[i] != null) {
                    call(put, table, keys[i], values[i]);
                }
            }
            return table;
        }
    }

    private static final class Key extends StandIn {
        private final Class<?> factory;
        private final Object type;
        private final @Nullable Object annotation;

        Key(Class<?> factory, Object key) throws IOException {
            boolean isLiteral = factory.getName().equals(LITERAL);
            Object literal = isLiteral ? key : call(method(factory, "getTypeLiteral"), key);
            Object ofType = isLiteral ? null : call(method(factory, "getAnnotationType"), key);
            Object own = isLiteral ? null : call(method(factory, "getAnnotation"), key);
            this.factory = factory;
            this.type = call(method(literal.getClass(), "getType"), literal);
            this.annotation = own == null ? ofType : own;
        }

        @Override
        void checkUntrusted(AllowedClasses allowed) throws IOException {
            requireAccepted(allowed, factory);
        }

        @Override
        Object original() throws IOException {
            if (annotation == null) {
                return call(method(factory, "get", Type.class), null, type);
            }
            Class<?> kind = annotation instanceof Class ? Class.class : Annotation.class;
            return call(method(factory, "get", Type.class, kind), null, type, annotation);
        }
    }
}
