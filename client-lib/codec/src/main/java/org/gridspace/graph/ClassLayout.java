package org.gridspace.graph;

import java.io.Externalizable;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.Serializable;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Constructor;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sun.reflect.ReflectionFactory;

/**
 * Describes how the instances of a class are serialized: the {@link SerializationKind}, the fields, the constructor and
 * the serialization methods. Immutable.
 */
public final class ClassLayout {
    private static final ClassValue<ClassLayout> LAYOUTS = new ClassCache<>(type -> new ClassLayout(type, true, false));
    private static final ClassValue<ClassLayout> FIELDS_ONLY_LAYOUTS =
            new ClassCache<>(type -> new ClassLayout(type, false, false));

    private static final ClassValue<ClassLayout> HOOK_SKIPPING_LAYOUTS =
            new ClassCache<>(type -> new ClassLayout(type, true, true));

    private final Class<?> type;
    private final boolean skipsHooks;
    private final boolean usesCustomSerialization;
    private final SerializationKind kind;
    private final HierarchyLevel[] levels;
    private final SerializedField[] numbers;
    private final SerializedField[] references;
    private final SerializedField[] addressCandidates;
    private final @Nullable Constructor<?> constructor;
    private final @Nullable MethodHandle replacing;
    private final @Nullable MethodHandle resolving;

    private ClassLayout(Class<?> type, boolean usesCustomSerialization, boolean skipsHooks) {
        this.type = type;
        this.skipsHooks = skipsHooks;
        this.usesCustomSerialization = usesCustomSerialization;
        boolean isPlain = !type.isArray() && !type.isInterface() && !Enum.class.isAssignableFrom(type);
        this.replacing = isPlain && usesCustomSerialization && !skipsHooks ? HierarchyLevel.replacing(type) : null;
        this.resolving = isPlain && usesCustomSerialization && !skipsHooks ? HierarchyLevel.resolving(type) : null;
        this.levels = isPlain && !isExternal(type) ? withTransientFields(levels(type)) : new HierarchyLevel[0];
        this.kind = kind(type);
        this.numbers = slots(true);
        this.references = slots(false);
        this.addressCandidates = NativeAddresses.candidates(levels);
        this.constructor = skipsHooks && kind != SerializationKind.CUSTOM ? null : constructor(type, kind);
    }

    /** Returns the layout of a class. */
    static ClassLayout of(Class<?> type) {
        return LAYOUTS.get(type);
    }

    /** Returns a layout that ignores the custom serialization of the class and copies all of its fields. */
    static ClassLayout fieldsOnly(Class<?> type) {
        return FIELDS_ONLY_LAYOUTS.get(type);
    }

    /** Returns a layout that copies all fields of the classes outside the JDK, and ignores their serialization methods. */
    static ClassLayout skippingHooks(Class<?> type) {
        return HOOK_SKIPPING_LAYOUTS.get(type);
    }

    /** Returns whether a class belongs to the JDK, including the modules of the platform loader such as {@code java.sql}. */
    public static boolean isJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader == ClassLoader.getPlatformClassLoader();
    }

    private boolean isExternal(Class<?> of) {
        return usesCustomSerialization && !skipsHooks && Externalizable.class.isAssignableFrom(of);
    }

    /**
     * Adds the transient fields, so that a task sees the object as a local thread would. This applies to each class
     * outside the JDK, unless custom serialization may restore its fields: that of the class itself, of a subclass, or
     * of a superclass from the same library.
     */
    private HierarchyLevel[] withTransientFields(HierarchyLevel[] declared) {
        HierarchyLevel[] all = declared.clone();
        for (int i = 0; i < all.length && replacing == null && resolving == null; i++) {
            Class<?> owner = declared[i].owner();
            boolean isCopied = !isJdk(owner);
            for (int j = 0; j < all.length && isCopied; j++) {
                boolean isRelated = j >= i
                        || !isJdk(declared[j].owner())
                                && StaticFieldIndex.projectOf(declared[j].owner())
                                        .equals(StaticFieldIndex.projectOf(owner));
                isCopied = !isRelated || !declared[j].isCustom() && !declared[j].hasSerialPersistentFields();
            }
            if (isCopied) {
                all[i] = new HierarchyLevel(owner, false);
            }
        }
        return all;
    }

    private HierarchyLevel[] levels(Class<?> type) {
        List<HierarchyLevel> levels = new ArrayList<>();
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            if (each != Record.class) {
                levels.add(new HierarchyLevel(each, usesCustomSerialization && (!skipsHooks || isJdk(each))));
            }
        }
        Collections.reverse(levels);
        return levels.toArray(new HierarchyLevel[0]);
    }

    private SerializationKind kind(Class<?> of) {
        if (of.isArray()) {
            return of.getComponentType().isPrimitive() ? SerializationKind.NUMBERS : SerializationKind.ARRAY;
        } else if (Enum.class.isAssignableFrom(of)) {
            return SerializationKind.ENUM;
        } else if (of.isRecord()) {
            return SerializationKind.RECORD;
        } else if (Proxy.isProxyClass(of)) {
            return SerializationKind.PROXY;
        } else if (isExternal(of)) {
            return SerializationKind.EXTERNAL;
        }
        for (HierarchyLevel level : levels) {
            if (level.isCustom()) {
                return SerializationKind.CUSTOM;
            }
        }
        return resolving != null || StandIn.class.isAssignableFrom(of)
                ? SerializationKind.RESOLVED
                : SerializationKind.FIELDS;
    }

    /**
     * Returns the constructor that Java serialization would run before reading an object, or null if none needs to run.
     */
    private static @Nullable Constructor<?> constructor(Class<?> type, SerializationKind kind) {
        ReflectionFactory factory = ReflectionFactory.getReflectionFactory();
        if (kind == SerializationKind.EXTERNAL) {
            return factory.newConstructorForExternalization(type);
        }
        boolean isOfFields = kind == SerializationKind.FIELDS
                && type.getClassLoader() != null
                && Serializable.class.isAssignableFrom(type);
        if (kind != SerializationKind.CUSTOM && !isOfFields) {
            return null;
        }
        Class<?> first = type;
        while (first != null && Serializable.class.isAssignableFrom(first)) {
            first = first.getSuperclass();
        }
        try {
            return first == Object.class ? null : factory.newConstructorForSerialization(type);
        } catch (LinkageError e) {
            return null; // a constructor refers to an optional library that is missing
        }
    }

    private SerializedField[] slots(boolean areNumbers) {
        List<SerializedField> found = new ArrayList<>();
        for (HierarchyLevel level : levels) {
            for (SerializedField slot : level.slots()) {
                if (slot.isPrimitive() == areNumbers) {
                    found.add(slot);
                }
            }
        }
        return found.toArray(new SerializedField[0]);
    }

    /** Allocates an instance whose content is yet to be read. */
    Object empty() throws IOException {
        if (constructor == null) {
            if (kind == SerializationKind.EXTERNAL) {
                throw new InvalidClassException(
                        type.getName(), "the class is Externalizable but has no public no-arg constructor");
            }
            return UnsafeAccess.allocate(type);
        }
        try {
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            if (kind == SerializationKind.FIELDS) {
                return UnsafeAccess.allocate(type);
            }
            throw new InvalidClassException(type.getName(), "the constructor failed: " + e);
        }
    }

    /**
     * Returns whether a constructor initializes new instances. Transient fields then keep their initial values unless
     * the stream supplies non-null ones.
     */
    boolean isInitializedByConstructor() {
        return kind == SerializationKind.FIELDS && constructor != null;
    }

    Class<?> type() {
        return type;
    }

    boolean usesCustomSerialization() {
        return usesCustomSerialization;
    }

    boolean skipsHooks() {
        return skipsHooks;
    }

    SerializationKind kind() {
        return kind;
    }

    /** Returns the levels of the hierarchy, superclasses first. */
    HierarchyLevel[] levels() {
        return levels;
    }

    /** Returns the primitive fields of all levels. */
    SerializedField[] numbers() {
        return numbers;
    }

    /** Returns the reference fields of all levels. */
    SerializedField[] references() {
        return references;
    }

    /** Returns the fields that may hold the address of off-heap memory. */
    SerializedField[] addressCandidates() {
        return addressCandidates;
    }

    @Nullable
    MethodHandle replacing() {
        return replacing;
    }

    @Nullable
    MethodHandle resolving() {
        return resolving;
    }
}
