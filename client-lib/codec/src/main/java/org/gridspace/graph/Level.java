package org.gridspace.graph;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;
import sun.reflect.ReflectionFactory;

/** What one class of a hierarchy says of its objects. Immutable. */
final class Level {
    private static final MethodType WRITING = MethodType.methodType(void.class, Object.class, ObjectOutputStream.class);
    private static final MethodType READING = MethodType.methodType(void.class, Object.class, ObjectInputStream.class);
    private static final MethodType REPLACING = MethodType.methodType(Object.class, Object.class);

    private final Class<?> owner;
    private final Slot[] slots;
    private final @Nullable MethodHandle writing;
    private final @Nullable MethodHandle reading;

    /**
     * That of a class.
     *
     * @param isAsked whether the class has a say, if it is serializable
     * @param hasAll whether transient fields go along nevertheless
     */
    Level(Class<?> owner, boolean isAsked, boolean hasAll) {
        this.owner = owner;
        boolean isSerializable =
                isAsked && Serializable.class.isAssignableFrom(owner) && !owner.isRecord() && canBeAsked(owner);
        this.slots = isSerializable && !hasAll ? Slot.serial(owner) : Slot.all(owner);
        ReflectionFactory methods = ReflectionFactory.getReflectionFactory();
        this.writing = isSerializable ? as(methods.writeObjectForSerialization(owner), WRITING) : null;
        this.reading = isSerializable ? as(methods.readObjectForSerialization(owner), READING) : null;
    }

    /** A library may have methods for another one that the program does without: then Java can't list them. */
    private static boolean canBeAsked(Class<?> type) {
        try {
            for (Class<?> each = type; each != null && each.getClassLoader() != null; each = each.getSuperclass()) {
                var unused = each.getDeclaredMethods();
            }
            return true;
        } catch (LinkageError e) {
            return false;
        }
    }

    private static @Nullable MethodHandle as(@Nullable MethodHandle method, MethodType type) {
        return method == null ? null : method.asType(type);
    }

    /** What a class has other objects written for its own by. */
    static @Nullable MethodHandle replacing(Class<?> type) {
        return Serializable.class.isAssignableFrom(type) && canBeAsked(type)
                ? as(ReflectionFactory.getReflectionFactory().writeReplaceForSerialization(type), REPLACING)
                : null;
    }

    /** What a class makes of its objects when they have been read. */
    static @Nullable MethodHandle resolving(Class<?> type) {
        return Serializable.class.isAssignableFrom(type) && canBeAsked(type)
                ? as(ReflectionFactory.getReflectionFactory().readResolveForSerialization(type), REPLACING)
                : null;
    }

    Class<?> owner() {
        return owner;
    }

    Slot[] slots() {
        return slots;
    }

    /** Writes what the class has to say of an object. */
    void write(Object object, CustomOutput out) throws IOException {
        if (writing == null) {
            out.defaultWriteObject();
            return;
        }
        try {
            writing.invokeExact(object, (ObjectOutputStream) out);
        } catch (Throwable e) {
            throw Failures.of(e);
        }
    }

    /** Reads the same. */
    void read(Object object, CustomInput in) throws IOException, ClassNotFoundException {
        if (reading == null) {
            in.defaultReadObject();
            return;
        }
        try {
            reading.invokeExact(object, (ObjectInputStream) in);
        } catch (ClassNotFoundException e) {
            throw e;
        } catch (Throwable e) {
            throw Failures.of(e);
        }
    }

    /** What a class puts in the place of an object. */
    static @Nullable Object replaced(MethodHandle method, Object object) throws IOException {
        try {
            return (Object) method.invokeExact(object);
        } catch (Throwable e) {
            throw Failures.of(e);
        }
    }

    /** Whether the class has a list of what belongs to its objects. */
    boolean hasList() {
        try {
            return Modifier.isStatic(
                    owner.getDeclaredField("serialPersistentFields").getModifiers());
        } catch (NoSuchFieldException e) {
            return false;
        }
    }

    /** Whether the class writes or reads more than its fields. */
    boolean isCustom() {
        return writing != null || reading != null;
    }
}
