package org.gridspace.travel.allow;

import java.io.InvalidObjectException;
import java.io.ObjectInputFilter;
import java.io.ObjectStreamException;
import java.util.concurrent.TimeUnit;
import org.gridspace.graph.ClassLayout;
import org.gridspace.graph.RefusedClassException;
import org.gridspace.graph.SerialObjectInspector;
import org.jspecify.annotations.Nullable;

/**
 * Filters untrusted data that uses Java serialization, which is the stored form of shared values and checkpoints. That
 * format gives no control over what a class does while it is read. A library class is therefore allowed only if the
 * task's code refers to the class, and the class has no deserialization methods, finalizer or native memory. Used for
 * one stream and confined to one thread.
 */
public final class SerialStreamFilter implements ObjectInputFilter {
    private static final int MAX_DEPTH = 1_000;
    private static final long BASE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long NANOS_PER_BYTE = 1_000;
    private static final long BASE_ELEMENTS = 1_024;

    /** A map's table has up to four elements for a mapping, which takes at least two bytes. */
    private static final long ELEMENTS_PER_BYTE = 4;

    private final ResultAllowList allowed;
    private final SerialObjectInspector objects;
    private final int length;
    private final long startNanos = System.nanoTime();
    private long elements;
    private @Nullable ObjectStreamException refusal;

    /** Creates a filter for a stream of {@code length} bytes. The time limit starts now. */
    public SerialStreamFilter(ResultAllowList allowed, int length) {
        this.allowed = allowed;
        this.objects = new SerialObjectInspector(allowed, length);
        this.length = length;
    }

    /** Checks an object that the stream has just completed. The stream must call this before it uses the object. */
    public void checkObject(Object read) throws RefusedClassException {
        objects.inspect(read);
    }

    /** Returns whether this kind of filter allows a class. */
    public static boolean allows(ResultAllowList allowed, Class<?> type) {
        return refusalOf(allowed, type) == null;
    }

    private static @Nullable RefusedClassException refusalOf(ResultAllowList allowed, Class<?> type) {
        if (type.isArray()) {
            return refusalOf(allowed, type.getComponentType());
        } else if (type.isPrimitive() || type.isInterface()) {
            return null;
        }
        boolean isJdk = ClassLayout.isJdk(type);
        if (!allowed.allowsHooks(type)
                && !(isJdk ? JdkResultClasses.isSerializableValue(type) : allowed.isNamed(type))) {
            return RefusedClassException.notAllowed(type);
        }
        try {
            if (!isJdk) {
                SerialObjectInspector.checkClass(allowed, type);
            }
            return null;
        } catch (RefusedClassException e) {
            return e;
        }
    }

    @Override
    public Status checkInput(FilterInfo info) {
        elements += Math.max(0, info.arrayLength());
        Class<?> type = info.serialClass();
        if (info.depth() > MAX_DEPTH) {
            return reject(new InvalidObjectException("objects are nested more than " + MAX_DEPTH + " levels deep"));
        } else if (elements > BASE_ELEMENTS + ELEMENTS_PER_BYTE * length) {
            return reject(new InvalidObjectException(
                    "an array of " + info.arrayLength() + " elements is declared in only " + length + " bytes"));
        } else if (System.nanoTime() - startNanos > BASE_NANOS + NANOS_PER_BYTE * length) {
            return reject(
                    new InvalidObjectException("deserializing the untrusted data takes longer than the time limit"));
        } else if (type == null) {
            return Status.UNDECIDED;
        }
        RefusedClassException refused = refusalOf(allowed, type);
        return refused == null ? Status.ALLOWED : reject(refused);
    }

    private Status reject(ObjectStreamException why) {
        refusal = why;
        return Status.REJECTED;
    }

    /** Throws the reason why this filter rejected the stream, if it did. */
    public void throwRefusal() throws ObjectStreamException {
        if (refusal != null) {
            throw refusal;
        }
    }
}
