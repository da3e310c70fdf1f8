package org.gridspace.code;

import java.io.IOException;
import java.io.NotSerializableException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.code.result.Instances;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.HollowObjects;
import org.gridspace.task.heap.OneProcess;
import org.gridspace.task.heap.Woven;
import org.jspecify.annotations.Nullable;

/**
 * What belongs to a field of a shared object, as bytes and back, in a program outside of a sandbox. The bytes may come from tasks: only the JDK's values and objects of certain
 * classes are made of them, as of results. Thread-safe.
 */
public final class SharedValues {
    private static final System.Logger LOG = System.getLogger(SharedValues.class.getName());
    private static final String REMEDY =
            ". Share what it's made of instead, or make the shared object's field transient: each process has its own then";

    private final Set<String> ownClasses;
    private final ClassLoader loader;
    private final boolean isPlain;
    /** One of the program's: those beside it are, too. */
    private volatile @Nullable Class<?> program;

    private final Set<Class<?>> shared = ConcurrentHashMap.newKeySet();
    private final Set<Class<?>> said = ConcurrentHashMap.newKeySet();
    private TaskClasses classes = TaskClasses.NONE; // guarded by this

    /**
     * For the values of some shared objects.
     *
     * @param ownClasses binary names of the program's classes that these may have objects of; may grow, safely for other threads
     * @param loader where they come from
     */
    public SharedValues(Set<String> ownClasses, ClassLoader loader) {
        this(ownClasses, loader, false);
    }

    private SharedValues(Set<String> ownClasses, ClassLoader loader, boolean isPlain) {
        this.ownClasses = ownClasses;
        this.loader = loader;
        this.isPlain = isPlain;
    }

    /** For a job's values, where tasks may make objects of classes of which the master has shared none: those beside this one are the program's. */
    public static SharedValues ofJob(Set<String> ownClasses, ClassLoader loader, Class<?> program) {
        var values = new SharedValues(ownClasses, loader);
        values.program = program;
        return values;
    }

    /** For a program whose shared classes needn't be woven. */
    public static SharedValues plain(Set<String> ownClasses, ClassLoader loader) {
        return new SharedValues(ownClasses, loader, true);
    }

    /**
     * The bytes of a value.
     *
     * @throws IllegalArgumentException if it can't be serialized; the message says what
     */
    public byte[] write(Object value) {
        Class<?> known = program;
        TravelRules rules = TravelRules.around(known == null ? value.getClass() : known);
        try {
            TaskStream.Written written = TaskSerializer.write(value, Set.of(), rules, BlobStore.NONE);
            note(written.classes());
            return written.bytes();
        } catch (IllegalArgumentException e) {
            if (e.getCause() instanceof NotSerializableException cause) {
                throw new IllegalArgumentException(
                        CapturePath.explainValue(value, String.valueOf(cause.getMessage())) + REMEDY, cause);
            }
            throw e;
        }
    }

    /** As {@link org.gridspace.task.heap.HeapPort#shares}. */
    public void shares(Class<?> type) {
        if (!shared.contains(type)) {
            noteShared(type);
            shared.add(type);
        }
    }

    private void noteShared(Class<?> type) {
        Class<?> element = type;
        while (element.isArray()) {
            element = element.getComponentType();
        }
        if (!element.isPrimitive() && !TravelRules.isExposed(element.getName().replace('.', '/'))) {
            program = element;
            note(new TaskClasses(Set.of(element), Set.of(), Set.of(), Set.of()));
        }
    }

    /** A task takes an object along. A program that shares others may mean to share this one, too, so it's told once what copies are worth. */
    void takenAlong(Object captured) {
        OneProcess.remedyFor(captured)
                .filter(remedy -> said.add(captured.getClass()))
                .ifPresent(remedy -> LOG.log(
                        System.Logger.Level.WARNING,
                        "each task has its own copy of a " + captured.getClass().getName() + " that it uses: "
                                + remedy));
    }

    private synchronized void note(TaskClasses more) {
        TaskClasses all = classes.and(more);
        if (!all.equals(classes)) {
            classes = all;
        }
    }

    /** Those of all that was written, which tasks need to read it. */
    public synchronized TaskClasses classes() {
        return classes;
    }

    /** How many classes tasks need to read what was written. */
    public int classCount() {
        return classes().needed().size();
    }

    /**
     * The value that {@link #write}, or a sandbox, has made bytes of. Runs code of the program's, which may throw whatever it likes.
     *
     * @throws IllegalArgumentException if it can't be read here; the message says why
     */
    @SuppressWarnings("checkstyle:IllegalCatch")
    public @Nullable Object read(byte[] bytes) {
        ResultFilter filter = filter(bytes.length);
        try {
            if (program != null && ObjectGraph.isIn(bytes)) {
                return ObjectGraph.read(bytes, loader, new StrangersResult(filter, bytes.length));
            }
            return TaskSerializer.deserialize(bytes, loader, filter);
        } catch (IOException | ClassNotFoundException | RuntimeException | StackOverflowError | LinkageError e) {
            throw new IllegalArgumentException(
                    filter.refused()
                            .map(what -> "a value isn't let in here because of " + what)
                            .orElse("a value can't be read here: " + e),
                    e);
        }
    }

    private ResultFilter filter(int length) {
        var filter = new ResultFilter(ownClasses, length);
        Class<?> known = program;
        return known == null ? filter : filter.of(known);
    }

    /** As {@link org.gridspace.task.heap.HeapPort#make}. */
    public HeapObject make(String type) {
        Class<?> found = found(type);
        if (!isPlain || Woven.class.isAssignableFrom(found) || !HeapObject.class.isAssignableFrom(found)) {
            return HollowObjects.make(found);
        }
        try {
            return (HeapObject) Instances.empty(found);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("no object can be made of " + type, e);
        }
    }

    /** As {@link org.gridspace.task.heap.HeapPort#array}. */
    public @Nullable Object[] array(String type, int length) {
        return HollowObjects.array(found(type), length);
    }

    private Class<?> found(String type) {
        Class<?> found;
        try {
            found = Class.forName(type, false, loader);
        } catch (ClassNotFoundException | LinkageError e) {
            throw new IllegalArgumentException(
                    "a shared object's class isn't here: " + type
                            + ". All programs that share the object need it, by this name",
                    e);
        }
        if (!filter(0).allows(found)) {
            throw new IllegalArgumentException(
                    "no shared object is made here of " + type + ", which isn't the program's");
        }
        return found;
    }
}
