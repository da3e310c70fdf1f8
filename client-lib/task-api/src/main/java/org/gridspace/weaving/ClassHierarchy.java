package org.gridspace.weaving;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.gridspace.weaving.ClassSummary.Field;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Answers questions about a program's class hierarchy, such as which classes are shared and which fields they inherit.
 * It reads each class file once and does not load any class. Thread-safe.
 */
final class ClassHierarchy {
    static final String OBJECT = "java/lang/Object";
    static final String SHARED_OBJECT = "org/gridspace/task/SharedObject";
    static final String HEAP_OBJECT = "org/gridspace/task/heap/HeapObject";
    private static final ClassLookup JAVA = ClassLookup.of(ClassLoader.getPlatformClassLoader());

    private final ClassLookup lookup;
    private final Map<String, Optional<ClassSummary>> known = new ConcurrentHashMap<>();

    ClassHierarchy(ClassLookup lookup) {
        this.lookup = lookup;
    }

    /** Returns the summary of a class, or null if the class is not found. */
    @Nullable
    ClassSummary summary(String name) {
        Optional<ClassSummary> summary = known.get(name);
        if (summary == null) { // not computeIfAbsent: the lookup may request other classes recursively
            byte[] classFile = isJdkClass(name) ? JAVA.classFile(name) : lookup.classFile(name);
            summary = Optional.ofNullable(classFile).map(ClassSummary::read);
            known.put(name, summary);
        }
        return summary.orElse(null);
    }

    private @Nullable ClassSummary superclass(ClassSummary subclass) {
        String name = subclass.superName();
        return name == null ? null : summary(name);
    }

    /** Registers a class file so that it does not have to be looked up. */
    void register(byte[] classFile) {
        ClassSummary summary = ClassSummary.read(classFile);
        known.put(summary.name(), Optional.of(summary));
    }

    static boolean isJdkClass(String name) {
        return name.startsWith("java/") || name.startsWith("javax/") || name.startsWith("jdk/");
    }

    /** Returns whether {@code SharedObject} is on the program's class path. */
    boolean knowsSharedObjects() {
        return summary(SHARED_OBJECT) != null;
    }

    /** Returns whether a class is a shared class, that is, a subclass of {@code SharedObject}. */
    boolean isShared(String name) {
        return !name.equals(SHARED_OBJECT) && descends(name, SHARED_OBJECT::equals);
    }

    private boolean descends(String name, Predicate<String> wanted) {
        var seen = new HashSet<String>();
        String each = name;
        while (each != null && !isJdkClass(each) && seen.add(each)) {
            if (wanted.test(each)) {
                return true;
            }
            ClassSummary summary = summary(each);
            each = summary == null ? null : summary.superName();
        }
        return false;
    }

    /** Returns whether a variable of the given type can hold a shared object. */
    boolean mayBeShared(@Nullable Type type) {
        if (type == null || type.getSort() != Type.OBJECT) {
            return type == null;
        }
        String name = type.getInternalName();
        if (name.equals(OBJECT) || name.equals(SHARED_OBJECT) || name.equals(HEAP_OBJECT) || isShared(name)) {
            return true;
        }
        ClassSummary summary = summary(name);
        return summary == null ? !isJdkClass(name) && !name.equals("null") : summary.is(Opcodes.ACC_INTERFACE);
    }

    /** Returns whether a variable of the given type can hold only shared objects. */
    boolean isShared(@Nullable Type type) {
        return type != null
                && type.getSort() == Type.OBJECT
                && (type.getInternalName().equals(SHARED_OBJECT) || isShared(type.getInternalName()));
    }

    /**
     * Returns the class that declares the field referenced by an instruction, or null unless it is a shared field of a
     * shared class.
     */
    @Nullable
    ClassSummary declaring(String owner, String field, String descriptor) {
        if (!isShared(owner)) {
            return null;
        }
        for (ClassSummary summary = summary(owner);
                summary != null && !summary.name().equals(SHARED_OBJECT);
                summary = superclass(summary)) {
            for (Field each : summary.fields()) {
                if (each.name().equals(field) && each.descriptor().equals(descriptor)) {
                    return each.isShared() ? summary : null;
                }
            }
        }
        return null;
    }

    /** Returns all shared fields of a shared class in field number order, superclass fields first. */
    List<Field> sharedFields(String name) {
        var classes = new ArrayList<ClassSummary>();
        for (ClassSummary summary = summary(name);
                summary != null && !summary.name().equals(SHARED_OBJECT);
                summary = superclass(summary)) {
            classes.add(0, summary);
        }
        return classes.stream()
                .flatMap(each -> each.fields().stream())
                .filter(Field::isShared)
                .toList();
    }

    /**
     * Returns the first of a class, its superclasses and their interfaces that matches the predicate, or null if none
     * does.
     */
    @Nullable
    String ancestor(String name, Predicate<String> wanted) {
        return ancestor(name, wanted, new HashSet<>());
    }

    private @Nullable String ancestor(@Nullable String name, Predicate<String> wanted, Set<String> seen) {
        if (name == null || !seen.add(name)) {
            return null;
        }
        if (wanted.test(name)) {
            return name;
        }
        ClassSummary summary = summary(name);
        if (summary == null) {
            return null;
        }
        String found = ancestor(summary.superName(), wanted, seen);
        for (String each : summary.interfaces()) {
            found = found == null ? ancestor(each, wanted, seen) : found;
        }
        return found;
    }

    /** Returns whether a class implements {@code Serializable}, directly or by inheritance. */
    boolean isSerializable(String name) {
        return ancestor(name, "java/io/Serializable"::equals) != null;
    }
}
