package org.gridspace.graph;

import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;

/**
 * Describes how the instances of a class store their state in memory, independently of their serialized form.
 * Immutable.
 */
final class MemoryLayout {
    private static final ClassValue<MemoryLayout> LAYOUTS = new ClassCache<>(MemoryLayout::new);

    /** Types besides the value classes that are immutable apart from internal caches, or are sent by name. */
    private static final String[] CONSTANT_TYPES = {
        "java.lang.StackTraceElement",
        "java.lang.invoke.MethodType",
        "java.lang.ref.ReferenceQueue",
        "java.lang.reflect.AccessibleObject",
        "java.io.File",
        "java.net.InetAddress",
        "java.net.URI",
        "java.net.URL",
        "java.nio.charset.Charset",
        "java.security.Provider",
        "java.security.SecureRandom",
        "java.time.ZoneId",
        "java.time.chrono.Chronology",
        "java.time.format.DateTimeFormatter",
        "java.util.Currency",
        "java.util.ServiceLoader",
        "org.gridspace.code.PublishedValue",
        "org.gridspace.travel.value.ProcessValue"
    };

    /** Fields in which the collections of the JDK and of Guava keep a view of themselves once it has been used. */
    private static final List<String> VIEWS = List.of(
            "keySet",
            "values",
            "entrySet",
            "navigableKeySet",
            "descendingMap",
            "descendingSet",
            "asList",
            "asMap",
            "entries");

    enum Kind {
        /** Has no state that can change and is copied. */
        CONSTANT,
        /** A shared object, whose state is not copied. */
        SHARED,
        /** Has state that cannot be read. */
        UNREADABLE,
        /** A record or a lambda, whose fields cannot change although the objects in them can. */
        FROZEN,
        FIELDS,
        /** A weak or soft reference, which may have further fields. */
        REFERENCE,
        /** A {@code Date}, whose getters fill a cache that its setters change. */
        DATE,
        OBJECTS,
        PRIMITIVES
    }

    final Kind kind;
    final SerializedField[] numbers;
    final SerializedField[] references;

    /** The class that decides whether the state is a library's. It skips subclasses that only override methods. */
    final Class<?> stateClass;

    /** Whether a field may hold the address of native memory, judging by its name. */
    final boolean hasAddress;

    /** Whether such a field is transient, which shows that its value has no meaning in another process. */
    final boolean hasTransientAddress;

    /** Whether an instance may be one of the {@link Singletons}. */
    final boolean mayBeSingleton;

    private MemoryLayout(Class<?> type) {
        Kind found = kind(type);
        List<SerializedField> primitive = new ArrayList<>();
        List<SerializedField> other = new ArrayList<>();
        boolean hasFields = found == Kind.FIELDS || found == Kind.FROZEN || found == Kind.REFERENCE;
        if (hasFields && !addFields(type, primitive, other)) {
            found = Kind.UNREADABLE;
        } else if (found == Kind.FIELDS
                && primitive.isEmpty()
                && other.isEmpty()
                && type != Object.class
                && ClassLayout.isJdk(type)) {
            found = Kind.CONSTANT;
        }
        this.kind = found;
        this.stateClass = found == Kind.FIELDS ? stateClass(type) : type;
        this.numbers = primitive.toArray(new SerializedField[0]);
        this.references = other.toArray(new SerializedField[0]);
        boolean isAnyAddress = false;
        boolean isAnyTransient = false;
        for (SerializedField field : numbers) {
            if (isAddress(field)) {
                isAnyAddress = true;
                isAnyTransient |= field.isTransient();
            }
        }
        this.hasAddress = isAnyAddress;
        this.hasTransientAddress = isAnyTransient;
        this.mayBeSingleton = Singletons.mayInclude(type, numbers.length + references.length);
    }

    static MemoryLayout of(Class<?> type) {
        return LAYOUTS.get(type);
    }

    private static Kind kind(Class<?> type) {
        if (type.isArray()) {
            return type.getComponentType().isPrimitive() ? Kind.PRIMITIVES : Kind.OBJECTS;
        } else if (type == Date.class) {
            return Kind.DATE;
        } else if (Reference.class.isAssignableFrom(type)) {
            return PhantomReference.class.isAssignableFrom(type) ? Kind.CONSTANT : Kind.REFERENCE;
        } else if (type.getName().startsWith("org.gridspace.task.sync.")
                || UnsendableTypes.isA(type, "org.gridspace.task.heap.HeapObject")) {
            return Kind.SHARED;
        } else if (isConstant(type)) {
            return Kind.CONSTANT;
        } else if (type.isHidden() || type.isRecord()) {
            return Kind.FROZEN;
        }
        String advice = UnsendableTypes.advice(type);
        boolean maySendState = advice == null
                || advice.isEmpty()
                || ClassLayout.isJdk(type) && (Future.class.isAssignableFrom(type) || type == CountDownLatch.class);
        if (maySendState) {
            return Kind.FIELDS;
        }
        // Such an object is left out of the graph, unless its writeReplace method extracts its state.
        boolean isReplaced = !ClassLayout.isJdk(type)
                && !UnsendableTypes.isA(type, "org.gridspace.grid.GridExecutor")
                && (UnsendableTypes.isNative(type) || HierarchyLevel.replacing(type) != null);
        return isReplaced ? Kind.UNREADABLE : Kind.CONSTANT;
    }

    private static Class<?> stateClass(Class<?> type) {
        Class<?> parent = type.getSuperclass();
        if (parent == null || ClassLayout.isJdk(parent)) {
            return type;
        }
        for (Field field : DeclaredFields.of(type)) {
            if (!Modifier.isStatic(field.getModifiers())) {
                return type;
            }
        }
        return stateClass(parent);
    }

    private static boolean isConstant(Class<?> type) {
        boolean includesSubtypes = ClassLayout.isJdk(type);
        for (String name : CONSTANT_TYPES) {
            if (includesSubtypes
                    ? UnsendableTypes.isA(type, name)
                    : type.getName().equals(name)) {
                return true;
            }
        }
        return Immutability.isValueClass(type)
                || Enum.class.isAssignableFrom(type)
                || type.getPackageName().equals("java.time")
                || Loggers.face(type) != null;
    }

    /** Collects the instance fields of a class, and returns whether all of them could be listed. */
    private static boolean addFields(Class<?> type, List<SerializedField> numbers, List<SerializedField> references) {
        try {
            for (Class<?> each = type; each != null && each != Reference.class; each = each.getSuperclass()) {
                for (Field field : DeclaredFields.of(each)) {
                    if (!Modifier.isStatic(field.getModifiers()) && !isCache(field)) {
                        (field.getType().isPrimitive() ? numbers : references).add(SerializedField.of(field));
                    }
                }
            }
            return true;
        } catch (LinkageError e) {
            return false; // the type of a field is missing
        }
    }

    private static boolean isCache(Field field) {
        Class<?> owner = field.getDeclaringClass();
        if (!Modifier.isTransient(field.getModifiers()) || Modifier.isFinal(field.getModifiers())) {
            return false;
        } else if (owner == StringBuffer.class || field.getType().getName().equals("groovy.lang.MetaClass")) {
            return true;
        }
        return VIEWS.contains(field.getName())
                && (Collection.class.isAssignableFrom(field.getType()) || Map.class.isAssignableFrom(field.getType()))
                && (ClassLayout.isJdk(owner) || owner.getName().startsWith("com.google.common.collect."));
    }

    private static boolean isAddress(SerializedField field) {
        return field.declaredType() == long.class
                && field.isNamedLikeAddress()
                && !ClassLayout.isJdk(field.owner())
                && !field.owner().isRecord();
    }
}
