package org.gridspace.graph;

import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.text.Format;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Records the state of all objects that are reachable from a root, so that one pass over them shows whether any has
 * changed. It reads fields directly and calls no serialization method. It keeps the references between the objects, but
 * only a {@link Fingerprint} of their primitive data, so an array of numbers costs no memory. Immutable.
 */
public final class GraphSnapshot {
    private static final int INITIAL_CAPACITY = 8;

    private final IdentityKeyTable members = new IdentityKeyTable();
    private Object[] objects = new Object[INITIAL_CAPACITY];
    private MemoryLayout[] layouts = new MemoryLayout[INITIAL_CAPACITY];
    private int size;
    private @Nullable Object[] references = new @Nullable Object[INITIAL_CAPACITY];
    private int referenceCount;

    /** The objects that hold data come first. These fields describe that part. */
    private int dataSize;

    private long dataHash;
    private long libraryHash;
    private long incidentalHash;
    private boolean isComplete = true;
    private boolean hasAddresses;
    private boolean reachesSharedObjects;

    /** The indexes of the objects that are {@link Singletons}. */
    private final BitSet singletons = new BitSet(0);

    /** The indexes of the data objects that are a library's, or the arrays and JDK objects that those hold. */
    private final BitSet libraryObjects = new BitSet(0);

    /** The result of a comparison, in ascending order of significance. */
    public enum Change {
        NONE,
        /** Only objects have changed that change whenever they are used, such as a generator or a library's cache. */
        INCIDENTAL,
        /** Fields of a library's object have been set that were null. */
        INITIALIZED,
        /** The fields of a library's object have changed, or its arrays of numbers, or a library's collection. */
        LIBRARY,
        DATA;

        /** Returns the more significant of two changes. */
        public Change or(Change other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    /** Selects and classifies the objects of a snapshot. */
    public interface Scope {
        /** Includes every object. */
        Scope ALL = new Scope() {};

        /** Returns whether to record a mutable object and those that it refers to. */
        default boolean includes(Object object) {
            return true;
        }

        /** Returns whether a class outside the JDK belongs to a library rather than to the program. */
        default boolean isLibrary(Class<?> type) {
            return false;
        }
    }

    private GraphSnapshot() {}

    /** Records the current state of the objects that are reachable from the root. */
    public static GraphSnapshot of(@Nullable Object root, Scope scope) {
        var snapshot = new GraphSnapshot();
        List<Object> incidental = new ArrayList<>();
        snapshot.reach(null, root, scope, incidental);
        snapshot.dataHash = snapshot.recordFrom(0, scope, incidental);
        snapshot.dataSize = snapshot.size;
        for (Object object : incidental) {
            snapshot.reach(null, object, scope, null);
        }
        snapshot.incidentalHash = snapshot.recordFrom(snapshot.dataSize, scope, null);
        return snapshot;
    }

    /** Returns whether a value has no state that a snapshot would record. */
    public static boolean isConstant(@Nullable Object value) {
        return value == null || isConstant(value, MemoryLayout.of(value.getClass()));
    }

    /** Returns whether an object is shared between processes, so that no snapshot records its state. */
    public static boolean isShared(Object object) {
        return MemoryLayout.of(object.getClass()).kind == MemoryLayout.Kind.SHARED;
    }

    /** Returns whether every instance of exactly this class is a {@linkplain #isConstant constant}. */
    public static boolean hasOnlyConstants(Class<?> type) {
        return MemoryLayout.of(type).kind == MemoryLayout.Kind.CONSTANT;
    }

    @SuppressWarnings({"ReferenceEquality", "checkstyle:RegexpSinglelineJava"}) // the streams are sent by name
    private static boolean isConstant(Object value, MemoryLayout layout) {
        return switch (layout.kind) {
            case CONSTANT -> true;
            case OBJECTS, PRIMITIVES -> Array.getLength(value) == 0;
            default ->
                value == System.out
                        || value == System.err
                        || value.getClass() == Object.class && Constants.fieldOf(value, HashSet.class) != null;
        };
    }

    /** @param incidental receives the objects to record later; null once those are being recorded */
    private void reach(
            @Nullable Object holder, @Nullable Object object, Scope scope, @Nullable List<Object> incidental) {
        if (object == null) {
            return;
        }
        MemoryLayout layout = MemoryLayout.of(object.getClass());
        if (isConstant(object, layout) || members.of(object) != 0 || !scope.includes(object)) {
            return;
        }
        if (layout.kind == MemoryLayout.Kind.SHARED) {
            reachesSharedObjects = true;
        } else if (incidental != null && isIncidental(holder, object, scope)) {
            incidental.add(object);
        } else {
            // A library may have freed the memory of a direct buffer that it uses internally, so that is never read.
            isComplete &= layout.kind != MemoryLayout.Kind.UNREADABLE
                    && !layout.hasTransientAddress
                    && (incidental != null || !isDirectBuffer(object));
            hasAddresses |= layout.hasAddress;
            if (layout.mayBeSingleton && Singletons.includes(object, scope)) {
                singletons.set(size);
            }
            if (size == objects.length) {
                objects = Arrays.copyOf(objects, 2 * size);
                layouts = Arrays.copyOf(layouts, 2 * size);
            }
            objects[size] = object;
            layouts[size] = layout;
            members.put(object, ++size);
        }
    }

    private static boolean isIncidental(@Nullable Object holder, Object object, Scope scope) {
        Class<?> type = object.getClass();
        if (type.isArray() && type.getName().indexOf(';') < 0) {
            return false; // numbers, in any number of dimensions
        } else if (holder != null && isDirectBuffer(object) && MemoryLayout.of(holder.getClass()).hasAddress) {
            return true; // the holder may have freed the buffer, so it must not be read
        }
        boolean changesWithUse = object instanceof RandomGenerator
                || object instanceof Iterator
                || object instanceof Format
                || object instanceof Calendar
                || object instanceof AbstractOwnableSynchronizer
                || type.getName().startsWith("java.security.");
        return changesWithUse
                || holder != null
                        && !ClassLayout.isJdk(holder.getClass())
                        && !(holder instanceof Object[] || holder instanceof Collection || holder instanceof Map)
                        && scope.isLibrary(MemoryLayout.of(holder.getClass()).stateClass);
    }

    private long recordFrom(int first, Scope scope, @Nullable List<Object> incidental) {
        long hash = 0;
        for (int i = first; i < size; i++) {
            Object object = objects[i];
            MemoryLayout layout = layouts[i];
            if (incidental != null && isLibraryClass(object, scope)) {
                libraryObjects.set(i);
            }
            int firstReached = size;
            if (libraryObjects.get(i)) {
                libraryHash = addNumbers(libraryHash, object, layout, true);
            } else {
                hash = addNumbers(hash, object, layout, incidental != null);
            }
            if (layout.kind == MemoryLayout.Kind.OBJECTS) {
                for (Object element : (@Nullable Object[]) object) {
                    reach(object, record(element), scope, incidental);
                }
            } else if (layout.kind == MemoryLayout.Kind.REFERENCE) {
                reach(object, record(((Reference<?>) object).get()), scope, incidental);
            }
            for (SerializedField field : layout.references) {
                Object held = field.get(object);
                reach(object, layout.kind == MemoryLayout.Kind.FROZEN ? held : record(held), scope, incidental);
            }
            for (int part = firstReached; part < size && libraryObjects.get(i); part++) {
                Class<?> type = objects[part].getClass();
                libraryObjects.set(part, type.isArray() || ClassLayout.isJdk(type));
            }
        }
        return hash;
    }

    private static boolean isLibraryClass(Object object, Scope scope) {
        Class<?> type = object.getClass();
        return !type.isArray() && !ClassLayout.isJdk(type) && scope.isLibrary(MemoryLayout.of(type).stateClass);
    }

    private @Nullable Object record(@Nullable Object reference) {
        if (referenceCount == references.length) {
            references = Arrays.copyOf(references, 2 * referenceCount);
        }
        references[referenceCount++] = reference;
        return reference;
    }

    @SuppressWarnings("JavaUtilDate") // the program's object
    private static long addNumbers(long start, Object object, MemoryLayout layout, boolean isData) {
        if (layout.kind == MemoryLayout.Kind.PRIMITIVES) {
            return Fingerprint.addArray(start, object);
        } else if (layout.kind == MemoryLayout.Kind.DATE) {
            return Fingerprint.add(start, ((Date) object).getTime());
        } else if (layout.kind == MemoryLayout.Kind.FROZEN) {
            return start;
        }
        long hash = start;
        for (SerializedField field : layout.numbers) {
            hash = Fingerprint.add(hash, field.numberOf(object));
        }
        return isData && isDirectBuffer(object) ? Fingerprint.addBuffer(hash, (ByteBuffer) object) : hash;
    }

    private static boolean isDirectBuffer(Object object) {
        return object instanceof ByteBuffer buffer && buffer.isDirect();
    }

    /** Compares the objects with their recorded state. */
    public Change change() {
        long data = 0;
        long library = 0;
        long incidental = 0;
        int next = 0;
        Change change = Change.NONE;
        for (int i = 0; i < size; i++) {
            Change level = i >= dataSize ? Change.INCIDENTAL : libraryObjects.get(i) ? Change.LIBRARY : Change.DATA;
            if (level == Change.DATA) {
                data = addNumbers(data, objects[i], layouts[i], true);
            } else if (level == Change.LIBRARY) {
                library = addNumbers(library, objects[i], layouts[i], true);
            } else {
                incidental = addNumbers(incidental, objects[i], layouts[i], false);
            }
            change = change.or(compareReferences(objects[i], layouts[i], next, level));
            if (change == Change.DATA) {
                return change;
            }
            next += referenceCount(objects[i], layouts[i]);
        }
        return change.or(data == dataHash ? Change.NONE : Change.DATA)
                .or(library == libraryHash ? Change.NONE : Change.LIBRARY)
                .or(incidental == incidentalHash ? Change.NONE : Change.INCIDENTAL);
    }

    private static int referenceCount(Object object, MemoryLayout layout) {
        if (layout.kind == MemoryLayout.Kind.FROZEN) {
            return 0;
        } else if (layout.kind == MemoryLayout.Kind.OBJECTS) {
            return ((Object[]) object).length;
        }
        return layout.references.length + (layout.kind == MemoryLayout.Kind.REFERENCE ? 1 : 0);
    }

    /**
     * Compares the references of an object with the recorded ones.
     *
     * @param level what a difference means for this object
     */
    private Change compareReferences(Object object, MemoryLayout layout, int first, Change level) {
        int next = first;
        if (layout.kind == MemoryLayout.Kind.FROZEN) {
            return Change.NONE;
        } else if (layout.kind == MemoryLayout.Kind.OBJECTS) {
            for (Object element : (@Nullable Object[]) object) {
                if (differ(references[next++], element)) {
                    return level;
                }
            }
        } else if (layout.kind == MemoryLayout.Kind.REFERENCE
                && differ(references[next++], ((Reference<?>) object).get())) {
            return level;
        }
        Change change = Change.NONE;
        for (SerializedField field : layout.references) {
            Object before = references[next++];
            if (differ(before, field.get(object)) && !(before == null && isCache(field))) {
                if (before != null || level != Change.LIBRARY) {
                    return level;
                }
                change = Change.INITIALIZED;
            }
        }
        return change;
    }

    /** Recognizes the fields that Scala's compiler fills on first use. */
    private static boolean isCache(SerializedField field) {
        return field.name().contains("$lzy");
    }

    /** Returns whether a field holds another value. The identity of strings and boxed primitives does not matter. */
    @SuppressWarnings("ReferenceEquality")
    public static boolean differ(@Nullable Object before, @Nullable Object now) {
        return before != now
                && !(before != null && (before instanceof String || BoxedPrimitives.has(before)) && before.equals(now));
    }

    /** Returns whether the snapshot has recorded an object. It records no {@linkplain #isConstant constants}. */
    public boolean contains(Object object) {
        return members.of(object) != 0;
    }

    /** Returns whether two snapshots have an object in common that would become two if they were sent separately. */
    public boolean overlaps(GraphSnapshot other) {
        if (other.size < size) {
            return other.overlaps(this);
        }
        for (int i = 0; i < size; i++) {
            if (other.contains(objects[i]) && !singletons.get(i)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of recorded objects. */
    public int size() {
        return size;
    }

    /**
     * Returns whether {@link #change} sees every change that a copy of the objects could show. It does not if an object
     * may keep its state in native memory. Must be called before the objects change, because it may read them again.
     */
    public boolean isComplete() {
        return isComplete && !(hasAddresses && mayFollowAddress());
    }

    /** Returns whether code that runs when the objects are copied can reach a field that is named like an address. */
    private boolean mayFollowAddress() {
        List<Object> withCode = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            if (!PlainTypes.has(objects[i].getClass())) {
                withCode.add(objects[i]);
            }
        }
        return of(withCode.toArray(), Scope.ALL).hasAddresses;
    }

    /** Returns whether the objects refer to shared objects, whose state is not recorded. */
    public boolean reachesSharedObjects() {
        return reachesSharedObjects;
    }
}
