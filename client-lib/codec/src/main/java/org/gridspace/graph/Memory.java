package org.gridspace.graph;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;
import sun.misc.Unsafe;

/** What reflection keeps to itself: fields of the JDK's objects, and objects without a constructor. No state. */
final class Memory {
    private static final Unsafe UNSAFE = unsafe();

    private Memory() {}

    private static Unsafe unsafe() {
        try {
            Field field = Unsafe.class.getDeclaredField("theUnsafe");
            field.setAccessible(true);
            return (Unsafe) field.get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Java has no sun.misc.Unsafe", e);
        }
    }

    /** An object with all its fields at zero. */
    static Object blank(Class<?> type) {
        try {
            return UNSAFE.allocateInstance(type);
        } catch (InstantiationException e) {
            throw new IllegalArgumentException("there can't be a " + type.getName(), e);
        }
    }

    /** Where a field is in its object; -1 for those of records and lambdas. */
    static long offset(Field field) {
        Class<?> owner = field.getDeclaringClass();
        return owner.isRecord() || owner.isHidden() ? -1 : UNSAFE.objectFieldOffset(field);
    }

    /** The value of a static field whose class has been initialized. */
    static Object constant(Field field) {
        Class<?> owner = field.getDeclaringClass();
        return owner.isRecord() || owner.isHidden()
                ? InnerMemory.constant(field)
                : UNSAFE.getObject(UNSAFE.staticFieldBase(field), UNSAFE.staticFieldOffset(field));
    }

    static Object get(Object holder, long offset) {
        return UNSAFE.getObject(holder, offset);
    }

    static void set(Object holder, long offset, @Nullable Object value) {
        UNSAFE.putObject(holder, offset, value);
    }

    /** Another object with the same in its fields. */
    static Object copy(Object original, Shape shape) {
        Object copy = blank(original.getClass());
        for (Slot slot : shape.numbers()) {
            setNumber(copy, slot.offset(), slot.type(), number(original, slot.offset(), slot.type()));
        }
        for (Slot slot : shape.references()) {
            set(copy, slot.offset(), get(original, slot.offset()));
        }
        return copy;
    }

    static long number(Object holder, long offset, char type) {
        return switch (type) {
            case 'Z' -> UNSAFE.getBoolean(holder, offset) ? 1 : 0;
            case 'B' -> UNSAFE.getByte(holder, offset);
            case 'C' -> UNSAFE.getChar(holder, offset);
            case 'S' -> UNSAFE.getShort(holder, offset);
            case 'I', 'F' -> UNSAFE.getInt(holder, offset);
            default -> UNSAFE.getLong(holder, offset);
        };
    }

    static void setNumber(Object holder, long offset, char type, long value) {
        switch (type) {
            case 'Z' -> UNSAFE.putBoolean(holder, offset, value != 0);
            case 'B' -> UNSAFE.putByte(holder, offset, (byte) value);
            case 'C' -> UNSAFE.putChar(holder, offset, (char) value);
            case 'S' -> UNSAFE.putShort(holder, offset, (short) value);
            case 'I', 'F' -> UNSAFE.putInt(holder, offset, (int) value);
            default -> UNSAFE.putLong(holder, offset, value);
        }
    }

    /** Sees everything. In a class of its own, since few graphs need it. */
    static final class Lookup {
        static final MethodHandles.Lookup ALL = all();

        private Lookup() {}

        private static MethodHandles.Lookup all() {
            try {
                return (MethodHandles.Lookup) constant(MethodHandles.Lookup.class.getDeclaredField("IMPL_LOOKUP"));
            } catch (NoSuchFieldException e) {
                throw new IllegalStateException("this Java's lambdas can't be looked into", e);
            }
        }
    }
}
