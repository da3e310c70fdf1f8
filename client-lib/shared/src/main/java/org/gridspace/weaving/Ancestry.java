package org.gridspace.weaving;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.gridspace.weaving.ClassFacts.Field;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Which classes of a program are shared ones, and what they inherit. Reads each class file once and loads no class. Thread-safe. */
final class Ancestry {
    static final String OBJECT = "java/lang/Object";
    static final String SHARED_OBJECT = "org/gridspace/task/SharedObject";
    static final String HEAP_OBJECT = "org/gridspace/task/heap/HeapObject";
    private static final ClassLookup JAVA = ClassLookup.of(ClassLoader.getPlatformClassLoader());

    private final ClassLookup lookup;
    private final Map<String, Optional<ClassFacts>> known = new ConcurrentHashMap<>();

    Ancestry(ClassLookup lookup) {
        this.lookup = lookup;
    }

    /** Null if the class isn't found. */
    @Nullable
    ClassFacts facts(String name) {
        Optional<ClassFacts> facts = known.get(name);
        if (facts == null) { // not computeIfAbsent: a loader may ask for more classes meanwhile
            byte[] classFile = isJava(name) ? JAVA.classFile(name) : lookup.classFile(name);
            facts = Optional.ofNullable(classFile).map(ClassFacts::read);
            known.put(name, facts);
        }
        return facts.orElse(null);
    }

    private @Nullable ClassFacts superclass(ClassFacts its) {
        String name = its.superName();
        return name == null ? null : facts(name);
    }

    /** Takes in a class that needn't be looked up then. */
    void learn(byte[] classFile) {
        ClassFacts facts = ClassFacts.read(classFile);
        known.put(facts.name(), Optional.of(facts));
    }

    static boolean isJava(String name) {
        return name.startsWith("java/") || name.startsWith("javax/") || name.startsWith("jdk/");
    }

    /** Whether the program can have shared objects at all. */
    boolean knowsSharedObjects() {
        return facts(SHARED_OBJECT) != null;
    }

    /** Whether a class is a shared one: {@code SharedObject} is an ancestor of it. */
    boolean isShared(String name) {
        return !name.equals(SHARED_OBJECT) && descends(name, SHARED_OBJECT::equals);
    }

    private boolean descends(String name, Predicate<String> wanted) {
        var seen = new HashSet<String>();
        String each = name;
        while (each != null && !isJava(each) && seen.add(each)) {
            if (wanted.test(each)) {
                return true;
            }
            ClassFacts facts = facts(each);
            each = facts == null ? null : facts.superName();
        }
        return false;
    }

    /** Whether a variable of that type can hold a shared object. */
    boolean mayBeShared(@Nullable Type type) {
        if (type == null || type.getSort() != Type.OBJECT) {
            return type == null;
        }
        String name = type.getInternalName();
        if (name.equals(OBJECT) || name.equals(SHARED_OBJECT) || name.equals(HEAP_OBJECT) || isShared(name)) {
            return true;
        }
        ClassFacts facts = facts(name);
        return facts == null ? !isJava(name) && !name.equals("null") : facts.is(Opcodes.ACC_INTERFACE);
    }

    /** Whether a variable of that type holds nothing but shared objects. */
    boolean isShared(@Nullable Type type) {
        return type != null
                && type.getSort() == Type.OBJECT
                && (type.getInternalName().equals(SHARED_OBJECT) || isShared(type.getInternalName()));
    }

    /** The class that declares a field which an instruction names, if that's a shared class and the field a shared one; else null. */
    @Nullable
    ClassFacts declaring(String owner, String field, String descriptor) {
        if (!isShared(owner)) {
            return null;
        }
        for (ClassFacts facts = facts(owner);
                facts != null && !facts.name().equals(SHARED_OBJECT);
                facts = superclass(facts)) {
            for (Field each : facts.fields()) {
                if (each.name().equals(field) && each.descriptor().equals(descriptor)) {
                    return each.isShared() ? facts : null;
                }
            }
        }
        return null;
    }

    /** All shared fields of a shared class by their numbers: those of superclasses first. */
    List<Field> sharedFields(String name) {
        var classes = new ArrayList<ClassFacts>();
        for (ClassFacts facts = facts(name);
                facts != null && !facts.name().equals(SHARED_OBJECT);
                facts = superclass(facts)) {
            classes.add(0, facts);
        }
        return classes.stream()
                .flatMap(each -> each.fields().stream())
                .filter(Field::isShared)
                .toList();
    }

    /** The first that the predicate accepts of a class, its superclasses and all their interfaces; null if none. */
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
        ClassFacts facts = facts(name);
        if (facts == null) {
            return null;
        }
        String found = ancestor(facts.superName(), wanted, seen);
        for (String each : facts.interfaces()) {
            found = found == null ? ancestor(each, wanted, seen) : found;
        }
        return found;
    }

    /** Whether a class is serializable, as far as it's declared. */
    boolean isSerializable(String name) {
        return ancestor(name, "java/io/Serializable"::equals) != null;
    }
}
