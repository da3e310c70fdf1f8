package org.gridspace.code;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.gridspace.code.stored.ObjectInstantiator;
import org.gridspace.code.stored.SharedValueFormat;
import org.gridspace.graph.CannotTravel;
import org.gridspace.graph.RefusedClassException;
import org.gridspace.graph.WriteHooks;
import org.gridspace.task.heap.EmptyObjectFactory;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.Woven;
import org.gridspace.travel.TaskDataKey;
import org.gridspace.travel.allow.ClassPatterns;
import org.gridspace.travel.allow.DeserializationHookPolicy;
import org.gridspace.travel.allow.ResultAllowList;
import org.gridspace.travel.allow.SerialStreamFilter;
import org.jspecify.annotations.Nullable;

/**
 * Serializes and deserializes the field values of shared objects in a program that runs outside the sandbox. The bytes
 * may come from untrusted workers, so they are read with the same class restrictions as task results, unless the job's
 * key authenticates them. Thread-safe.
 */
public final class SharedValues {
    private static final String REMEDY = ". Share its underlying data instead, or make the shared object's field"
            + " transient so that each process has its own value";

    private final ResultAllowList allowed;
    private final Supplier<@Nullable TaskDataKey> currentKey;
    private final ClassLoader loader;
    private final Origin origin;
    /** A class of the program, which determines the other classes that belong to the program. */
    private volatile @Nullable Class<?> program;

    private final Set<Class<?>> shared = ConcurrentHashMap.newKeySet();

    /** The processes that write the values. */
    private enum Origin {
        /** Any program, whose shared classes are woven. */
        NAMED,
        /** Any program, whose shared classes need not be woven. */
        NAMED_PLAIN,
        /** The master and the workers of one job. */
        JOB,
        /** Only this process. */
        JOB_IN_PROCESS
    }

    /**
     * Creates a codec for the values of a group of shared objects.
     *
     * @param ownClasses the binary names of the program's classes that the values may contain; a thread-safe set that
     *     may grow
     * @param loader the loader for those classes
     */
    public SharedValues(Set<String> ownClasses, ClassLoader loader) {
        this(ownClasses, loader, Origin.NAMED, () -> null);
    }

    private SharedValues(
            Set<String> ownClasses, ClassLoader loader, Origin origin, Supplier<@Nullable TaskDataKey> ownerKey) {
        var hooks = new DeserializationHookPolicy(
                type -> ownClasses.contains(type.getName()) || isProgram(type), ClassPatterns.NONE);
        this.allowed = new ResultAllowList(hooks, Set.of(), loader);
        this.currentKey = ownerKey;
        this.loader = loader;
        this.origin = origin;
    }

    private SharedValues(ResultAllowList allowed, @Nullable TaskDataKey key, Origin origin) {
        this.allowed = allowed;
        this.currentKey = () -> key;
        this.loader = allowed.loader();
        this.origin = origin;
    }

    /**
     * Creates a codec for a job.
     *
     * @param key authenticates the values that the master and trusted tasks write; null if the job has no key
     */
    public static SharedValues ofJob(ResultAllowList allowed, @Nullable TaskDataKey key) {
        return new SharedValues(allowed, key, Origin.JOB);
    }

    /** Creates a codec for a job whose tasks all run in this process. */
    public static SharedValues ofJobInProcess(ResultAllowList allowed) {
        return new SharedValues(allowed, null, Origin.JOB_IN_PROCESS);
    }

    /**
     * Creates a codec for a named object.
     *
     * @param ownerKey supplies the current key, which authenticates the values that the owner's programs and workers
     *     write, or null if there is no key
     */
    public static SharedValues named(
            Set<String> ownClasses, ClassLoader loader, Supplier<@Nullable TaskDataKey> ownerKey) {
        return new SharedValues(ownClasses, loader, Origin.NAMED, ownerKey);
    }

    /** Like {@link #named}, for a program whose shared classes do not have to be woven. */
    public static SharedValues plain(
            Set<String> ownClasses, ClassLoader loader, Supplier<@Nullable TaskDataKey> ownerKey) {
        return new SharedValues(ownClasses, loader, Origin.NAMED_PLAIN, ownerKey);
    }

    /**
     * Serializes a value.
     *
     * @throws IllegalArgumentException if the value cannot be serialized; the message names the cause
     */
    public byte[] write(Object value) {
        try {
            return serialize(value);
        } catch (CannotTravel e) {
            throw new IllegalArgumentException(e.getMessage() + REMEDY, e);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot serialize a shared value: " + e, e);
        }
    }

    /** Authenticates a serialized value, if this codec has a key. */
    public byte[] seal(byte[] serialized) {
        TaskDataKey key = currentKey.get();
        return key == null ? serialized : key.sign(purpose(), 0, serialized);
    }

    private String purpose() {
        return origin == Origin.JOB ? TaskDataKey.SHARED_OBJECT : TaskDataKey.NAMED_OBJECT;
    }

    /** The reader of an authenticated value runs all deserialization methods, unless the value's form skips them. */
    private byte[] serialize(Object value) throws IOException {
        byte[] guarded =
                currentKey.get() == null ? null : allowed.skippedHooks().writeIfAffected(value, WriteHooks.PLAIN);
        return guarded == null ? SharedValueFormat.write(value) : guarded;
    }

    /** See {@link org.gridspace.task.heap.HeapPort#shares}. */
    public void shares(Class<?> type) {
        if (!shared.contains(type)) {
            addSharedClass(type);
            shared.add(type);
        }
    }

    private void addSharedClass(Class<?> type) {
        Class<?> element = type;
        while (element.isArray()) {
            element = element.getComponentType();
        }
        if (!element.isPrimitive()
                && !ClassShippingRules.isProvidedBySandbox(element.getName().replace('.', '/'))) {
            program = element;
        }
    }

    /**
     * Deserializes a value written by {@link #write} or by a sandbox process. This runs the program's code, which may
     * throw anything.
     *
     * @throws IllegalArgumentException if the value cannot be deserialized; the message says why
     */
    @SuppressWarnings("checkstyle:IllegalCatch")
    public @Nullable Object read(byte[] bytes) {
        TaskDataKey key = currentKey.get();
        try {
            return origin == Origin.JOB_IN_PROCESS || key != null && key.verifies(purpose(), 0, bytes)
                    ? SharedValueFormat.read(bytes, loader, allowed)
                    : SharedValueFormat.readUntrusted(bytes, allowed);
        } catch (RefusedClassException e) {
            throw new IllegalArgumentException(
                    "a shared value was refused: " + (origin == Origin.JOB ? e.getMessage() : e.problem()), e);
        } catch (IOException | ClassNotFoundException | RuntimeException | StackOverflowError | LinkageError e) {
            throw new IllegalArgumentException("cannot deserialize a shared value: " + e, e);
        }
    }

    private boolean isProgram(Class<?> type) {
        Class<?> known = program;
        return known != null && ClassShippingRules.isProgram(type, known);
    }

    /** See {@link org.gridspace.task.heap.HeapPort#make}. */
    public HeapObject make(String type) {
        Class<?> found = found(type);
        if (origin != Origin.NAMED_PLAIN
                || Woven.class.isAssignableFrom(found)
                || !HeapObject.class.isAssignableFrom(found)) {
            return EmptyObjectFactory.make(found);
        }
        try {
            return (HeapObject) ObjectInstantiator.empty(found);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot create an instance of " + type, e);
        }
    }

    /** See {@link org.gridspace.task.heap.HeapPort#array}. */
    public @Nullable Object[] array(String type, int length) {
        return EmptyObjectFactory.array(found(type), length);
    }

    private Class<?> found(String type) {
        Class<?> found;
        try {
            found = Class.forName(type, false, loader);
        } catch (ClassNotFoundException | LinkageError e) {
            throw new IllegalArgumentException(
                    "cannot find the class of a shared object: " + type
                            + ". Every program that shares the object needs a class with this name",
                    e);
        }
        if (!SerialStreamFilter.allows(allowed, found) && !isSharedLibraryClass(found)) {
            throw new IllegalArgumentException("cannot create a shared object of class " + type
                    + ", which does not belong to this program; in a job, allow it with the job option acceptResults");
        }
        return found;
    }

    /** Returns whether a shared class, or the element type of a shared array, is one that results may contain. */
    private boolean isSharedLibraryClass(Class<?> type) {
        return type.isArray()
                ? isSharedLibraryClass(type.getComponentType())
                : shared.contains(type) || allowed.allowsInstances(type);
    }
}
