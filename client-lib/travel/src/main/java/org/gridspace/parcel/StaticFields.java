package org.gridspace.parcel;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives static fields the values that they had in the program. The classes that travel have methods for that, so it needs no reflection on private
 * things. Tasks of a process run one after the other.
 *
 * <p>A field that is null in the program is left alone, unless it wasn't null for an earlier task: what a task puts there, as programs do with objects that are made when they're first
 * wanted, serves the next ones, too.
 *
 * <p>The bytes are a serialized array: {@link Filled}, then a class name, a field name and a value in turns.
 */
public final class StaticFields {
    /** A class's method that sets a static field: by name, to a value. */
    public static final String SET = "gridspace$set";
    /** A class's method that runs what its initializer does for a static field. */
    public static final String MAKE = "gridspace$make";

    /** Whether values come with tasks, so that the initializers of the program's classes needn't run. */
    private static volatile boolean filled = Onward.isPossible();

    private static final Set<String> FILLED = new HashSet<>();
    private static final Set<String> MADE = new HashSet<>();
    /** The fields whose last value from the program was something. */
    private static final Set<String> GIVEN = new HashSet<>();

    private static byte[] lastConstant = {};
    private static Setter[] constants = {};

    /** Stands in the place of a value that can't travel, and that the class makes anew. */
    public enum Making {
        /** The only one. */
        ANEW
    }

    private StaticFields() {}

    /** Asked by the initializers of classes that are only there for their lambdas and static methods. */
    public static boolean areFilled() {
        return filled;
    }

    /** Asked by the initializers of other classes: those that nobody has given values to do all that they did. */
    public static boolean areFilled(String type) {
        synchronized (FILLED) {
            return FILLED.contains(type);
        }
    }

    static void fill(String[] types) {
        synchronized (FILLED) {
            Collections.addAll(FILLED, types);
        }
    }

    static synchronized void set(byte[] constant, byte[] changing) throws IOException, ClassNotFoundException {
        filled = true;
        if (!Arrays.equals(constant, lastConstant)) {
            constants = read(constant);
            lastConstant = constant;
        }
        Setter[] others = read(changing);
        set(constants);
        set(others);
        if (make(constants)) { // their makers may have set more than these
            set(constants);
            set(others);
        }
    }

    private static Setter[] read(byte[] bytes) throws IOException, ClassNotFoundException {
        if (bytes.length == 0) {
            return new Setter[0];
        }
        Object[] all = (Object[]) Parcel.read(bytes);
        if (all == null) {
            return new Setter[0];
        }
        Setter[] setters = new Setter[all.length / 3]; // after the one that is Filled
        for (int i = 0; i < setters.length; i++) {
            setters[i] = new Setter((String) all[3 * i + 1], (String) all[3 * i + 2], all[3 * i + 3]);
        }
        return setters;
    }

    private static void set(Setter[] setters) {
        for (Setter setter : setters) {
            if (setter.value != Making.ANEW && (setter.value == null ? GIVEN.remove(setter.key) : given(setter.key))) {
                setter.call();
            }
        }
    }

    private static boolean given(String key) {
        GIVEN.add(key);
        return true;
    }

    private static boolean make(Setter[] setters) {
        boolean any = false;
        for (Setter setter : setters) {
            if (setter.value == Making.ANEW && MADE.add(setter.key)) {
                any = true;
                setter.call();
            }
        }
        return any;
    }

    /** One field and its value: a static one, or {@code CONSTANT.field} of an enum's constant. */
    private static final class Setter {
        private final String key;
        private final String type;
        private final String field;
        private final @Nullable Object value;
        private final @Nullable Method method;
        private final @Nullable Object constant;

        Setter(String type, String field, @Nullable Object value) throws ClassNotFoundException {
            Class<?> owner = Class.forName(type);
            int point = field.indexOf('.');
            this.key = type.concat(".").concat(field);
            this.type = type;
            this.field = field.substring(point + 1);
            this.value = value;
            this.constant = point < 0 ? null : constant(owner, field.substring(0, point));
            this.method = point < 0
                    ? value == Making.ANEW
                            ? method(owner, MAKE, String.class)
                            : method(owner, SET, String.class, Object.class)
                    : method(owner, Copy.FILL, Object.class, String.class, Object.class);
        }

        /** None where the program's own classes run, whose fields have their values. */
        private static @Nullable Method method(Class<?> owner, String name, Class<?>... parameters) {
            try {
                return owner.getMethod(name, parameters);
            } catch (NoSuchMethodException e) {
                return null;
            }
        }

        private static @Nullable Object constant(Class<?> owner, String name) {
            try {
                return owner.getField(name).get(null);
            } catch (ReflectiveOperationException e) {
                return null;
            }
        }

        void call() {
            if (method == null) {
                return;
            }
            try {
                if (constant != null) {
                    method.invoke(null, constant, field, value);
                } else if (value == Making.ANEW) {
                    method.invoke(null, field);
                } else {
                    method.invoke(null, field, value);
                }
            } catch (InvocationTargetException e) {
                throw new IllegalStateException(
                        "the static field "
                                .concat(field)
                                .concat(" of ")
                                .concat(type)
                                .concat(" can't travel, and what makes it fails in the sandbox: ")
                                .concat(String.valueOf(e.getCause())),
                        e.getCause());
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
