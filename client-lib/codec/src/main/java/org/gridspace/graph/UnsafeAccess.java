package org.gridspace.graph;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;
import sun.misc.Unsafe;
import sun.reflect.ReflectionFactory;

/**
 * Uses {@code Unsafe} for operations that reflection does not allow: accessing the fields of JDK objects and allocating
 * objects without a constructor. Stateless.
 */
final class UnsafeAccess {
    static final String NO_ACCESS = "Gridspace cannot copy objects on this Java runtime: start Java"
            + " with --sun-misc-unsafe-memory-access=allow";

    private static final Unsafe UNSAFE = unsafe();

    /**
     * Whether {@code sun.misc.Unsafe} can access memory without a warning. If so, it is preferred because it has no
     * start-up cost.
     */
    private static final boolean DIRECT = "allow".equals(System.getProperty("sun.misc.unsafe.memory.access"));

    private UnsafeAccess() {}

    private static Unsafe unsafe() {
        try {
            Field field = Unsafe.class.getDeclaredField("theUnsafe");
            field.setAccessible(true);
            return (Unsafe) field.get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Java runtime does not provide sun.misc.Unsafe", e);
        }
    }

    /** Allocates an object without running a constructor. All fields have their default values. */
    static Object allocate(Class<?> type) {
        try {
            return UNSAFE.allocateInstance(type);
        } catch (InstantiationException e) {
            throw new IllegalArgumentException("cannot allocate an instance of " + type.getName(), e);
        }
    }

    /** Returns the offset of an instance field, or -1 for a field of a record or a lambda. */
    static long offset(Field field) {
        Class<?> owner = field.getDeclaringClass();
        if (owner.isRecord() || owner.isHidden()) {
            return -1;
        }
        return DIRECT ? UNSAFE.objectFieldOffset(field) : InternalUnsafeAccess.offset(field);
    }

    static boolean isInitialized(Class<?> type) {
        return InternalUnsafeAccess.isInitialized(type);
    }

    /** Returns the value of a static field whose class has been initialized. */
    static Object constant(Field field) {
        return get(staticBase(field), staticOffset(field));
    }

    static Object staticBase(Field field) {
        return isDirect(field) ? UNSAFE.staticFieldBase(field) : InternalUnsafeAccess.staticBase(field);
    }

    static long staticOffset(Field field) {
        return isDirect(field) ? UNSAFE.staticFieldOffset(field) : InternalUnsafeAccess.offset(field);
    }

    private static boolean isDirect(Field field) {
        Class<?> owner = field.getDeclaringClass();
        return DIRECT && !owner.isRecord() && !owner.isHidden();
    }

    static Object get(Object holder, long offset) {
        return DIRECT ? UNSAFE.getObject(holder, offset) : InternalUnsafeAccess.get(holder, offset);
    }

    static void set(Object holder, long offset, @Nullable Object value) {
        if (DIRECT) {
            UNSAFE.putObject(holder, offset, value);
        } else {
            InternalUnsafeAccess.set(holder, offset, value);
        }
    }

    /** Returns a shallow copy of an object. */
    static Object copy(Object original, ClassLayout layout) {
        Object copy = allocate(original.getClass());
        for (SerializedField slot : layout.numbers()) {
            setNumber(copy, slot.offset(), slot.type(), number(original, slot.offset(), slot.type()));
        }
        for (SerializedField slot : layout.references()) {
            set(copy, slot.offset(), get(original, slot.offset()));
        }
        return copy;
    }

    static long number(Object holder, long offset, char type) {
        if (!DIRECT) {
            return InternalUnsafeAccess.number(holder, offset, type);
        }
        return switch (type) {
            case 'Z' -> UNSAFE.getBoolean(holder, offset) ? 1 : 0;
            case 'B' -> UNSAFE.getByte(holder, offset);
            case 'C' -> UNSAFE.getChar(holder, offset);
            case 'S' -> UNSAFE.getShort(holder, offset);
            case 'I', 'F' -> UNSAFE.getInt(holder, offset);
            default -> UNSAFE.getLong(holder, offset);
        };
    }

    /** Reads eight bytes of an array of primitives. */
    static long word(Object array, long offset) {
        return DIRECT ? UNSAFE.getLong(array, offset) : InternalUnsafeAccess.number(array, offset, 'J');
    }

    /** Returns the offset of the first element in an array of primitives. */
    static long firstElementOffset(Object array) {
        if (array instanceof long[]) {
            return Unsafe.ARRAY_LONG_BASE_OFFSET;
        } else if (array instanceof double[]) {
            return Unsafe.ARRAY_DOUBLE_BASE_OFFSET;
        } else if (array instanceof int[]) {
            return Unsafe.ARRAY_INT_BASE_OFFSET;
        } else if (array instanceof float[]) {
            return Unsafe.ARRAY_FLOAT_BASE_OFFSET;
        } else if (array instanceof short[]) {
            return Unsafe.ARRAY_SHORT_BASE_OFFSET;
        } else if (array instanceof char[]) {
            return Unsafe.ARRAY_CHAR_BASE_OFFSET;
        }
        return array instanceof byte[] ? Unsafe.ARRAY_BYTE_BASE_OFFSET : Unsafe.ARRAY_BOOLEAN_BASE_OFFSET;
    }

    static void setNumber(Object holder, long offset, char type, long value) {
        if (!DIRECT) {
            InternalUnsafeAccess.setNumber(holder, offset, type, value);
            return;
        }
        switch (type) {
            case 'Z' -> UNSAFE.putBoolean(holder, offset, value != 0);
            case 'B' -> UNSAFE.putByte(holder, offset, (byte) value);
            case 'C' -> UNSAFE.putChar(holder, offset, (char) value);
            case 'S' -> UNSAFE.putShort(holder, offset, (short) value);
            case 'I', 'F' -> UNSAFE.putInt(holder, offset, (int) value);
            default -> UNSAFE.putLong(holder, offset, value);
        }
    }

    /**
     * Holds a lookup with unrestricted access. It is a separate class so that it is initialized lazily; few graphs need
     * it.
     */
    static final class TrustedLookup {
        private static final int TRUSTED = -1;

        static final MethodHandles.Lookup ALL = all();

        private TrustedLookup() {}

        private static MethodHandles.Lookup all() {
            try {
                return DIRECT
                        ? (MethodHandles.Lookup) constant(MethodHandles.Lookup.class.getDeclaredField("IMPL_LOOKUP"))
                        : constructed();
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(NO_ACCESS, e);
            }
        }

        /** Calls the private constructor with which the JDK creates its own trusted lookup. */
        private static MethodHandles.Lookup constructed() throws ReflectiveOperationException {
            Constructor<?> own = MethodHandles.Lookup.class.getDeclaredConstructor(Class.class, Class.class, int.class);
            return (MethodHandles.Lookup) ReflectionFactory.getReflectionFactory()
                    .newConstructorForSerialization(MethodHandles.Lookup.class, own)
                    .newInstance(Object.class, null, TRUSTED);
        }
    }
}
