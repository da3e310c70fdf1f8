package org.gridspace.weaving;

import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.task.heap.ProcessLocalTypes;
import org.gridspace.task.heap.ThreadSafeCollections;
import org.gridspace.weaving.ClassSummary.Field;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.signature.SignatureReader;
import org.objectweb.asm.signature.SignatureVisitor;

/**
 * Checks that the field types of a shared class can be shared, and determines which types are immutable. Thread-safe.
 */
final class SharedFieldRules {
    private static final String SYNCHRONIZED = "is not a shared object, so its synchronized methods would not block"
            + " threads in other processes. Make it extend SharedObject, or synchronize in the shared class instead";

    private static final Set<String> CONCURRENT_COLLECTIONS = namesOf(ThreadSafeCollections.CONCURRENT);
    private static final Set<String> SYNCHRONIZED_CLASSES = namesOf(ThreadSafeCollections.SYNCHRONIZED);

    private static final String NOT_SERIALIZABLE =
            "it is not serializable. Make the field transient so that each process"
                    + " has its own, or store the underlying data instead";

    /** JDK types that can be sent to other processes although they are not serializable. */
    private static final Set<String> SUPPORTED_JDK_TYPES = Set.of(
            ClassHierarchy.OBJECT,
            "java/lang/Void",
            "java/util/Optional",
            "java/util/OptionalInt",
            "java/util/OptionalLong",
            "java/util/OptionalDouble",
            "java/util/logging/Logger");

    private static final Set<String> CONTAINERS =
            Set.of("java/lang/Iterable", "java/util/Map", "java/util/Map$Entry", "java/util/Optional");

    private static final Set<String> IMMUTABLE_TYPES = Set.of(
            "java/lang/String",
            "java/lang/Boolean",
            "java/lang/Character",
            "java/lang/Byte",
            "java/lang/Short",
            "java/lang/Integer",
            "java/lang/Long",
            "java/lang/Float",
            "java/lang/Double",
            "java/lang/Class",
            "java/math/BigInteger",
            "java/math/BigDecimal",
            "java/net/URI",
            "java/util/Locale",
            "java/util/UUID",
            "java/util/Optional",
            "java/util/OptionalInt",
            "java/util/OptionalLong",
            "java/util/OptionalDouble");

    private final ClassHierarchy hierarchy;

    SharedFieldRules(ClassHierarchy hierarchy) {
        this.hierarchy = hierarchy;
    }

    private static Set<String> namesOf(List<Class<?>> types) {
        return Set.copyOf(types.stream().map(Type::getInternalName).toList());
    }

    /**
     * Checks the shared fields that a class declares.
     *
     * @param injected the names of fields to skip because only their runtime values can be checked
     */
    void check(ClassSummary owner, Set<String> injected, WeavingDiagnostics diagnostics) {
        for (Field each : owner.fields()) {
            boolean isEnclosingInstance =
                    EnclosingInstanceAnalyzer.isEnclosingInstanceField(each.name(), each.access());
            if (each.isShared() && isEnclosingInstance && !hierarchy.isShared(Type.getType(each.descriptor()))) {
                diagnostics.refusals.add("class " + owner.name().replace('/', '.')
                        + " uses its enclosing instance, which is copied to each process; make the"
                        + " class static and pass it the values that it needs");
            } else if (each.isShared() && !injected.contains(each.name())) {
                new FieldChecker(owner.name(), diagnostics.field(each.name()), diagnostics).checkField(each, "");
            }
        }
    }

    /** Checks one shared field and, recursively, the fields of the objects that it holds. Confined to one thread. */
    private final class FieldChecker {
        private final String owner;
        private final String top;
        private final WeavingDiagnostics diagnostics;
        private final Set<String> seen = new HashSet<>();

        FieldChecker(String owner, String top, WeavingDiagnostics diagnostics) {
            this.owner = owner;
            this.top = top;
            this.diagnostics = diagnostics;
        }

        /**
         * @param place the location of a nested field for messages, with a leading space; empty for the shared field
         *     itself
         */
        void checkField(Field field, String place) {
            for (String each : classesIn(field)) {
                String name = each.replace('/', '.');
                String reason = refusal(each);
                if (reason != null) {
                    diagnostics.refusals.add(top + place + " cannot hold a " + name + " in a shared object: " + reason);
                } else if (isCopied(each)) {
                    checkClass(each, place);
                }
            }
        }

        /**
         * Returns whether a class belongs to the program and its instances are copied with all their fields. Enum
         * constants are sent by name, and the internals of libraries are not checked.
         */
        private boolean isCopied(String name) {
            return !ClassHierarchy.isJdkClass(name)
                    && !name.startsWith(ProcessLocalTypes.GRIDS_OWN)
                    && packagePrefix(name).equals(packagePrefix(owner))
                    && !hierarchy.isShared(Type.getObjectType(name))
                    && hierarchy.ancestor(name, "java/lang/Enum"::equals) == null;
        }

        private void checkClass(String name, String place) {
            boolean isSerializable = hierarchy.isSerializable(name);
            for (ClassSummary declaring = hierarchy.summary(name);
                    declaring != null && !ClassHierarchy.isJdkClass(declaring.name()) && seen.add(declaring.name());
                    declaring = declaring.superName() == null ? null : hierarchy.summary(declaring.superName())) {
                if (isSerializable && !hierarchy.isSerializable(declaring.name())) {
                    return; // the fields of this superclass are not serialized
                }
                String type = declaring.name().replace('/', '.');
                if (declaring.isSynchronized()) {
                    diagnostics.refusals.add(top + place + ": the " + type + " in this field " + SYNCHRONIZED);
                }
                for (Field inner : declaring.fields()) {
                    if (inner.isShared() && !declaring.hasCustomSerialization()) {
                        checkField(inner, " (in " + type + "." + inner.name() + ")");
                    }
                }
            }
        }
    }

    /** Returns the first two package segments, such as {@code com/acme} for {@code com/acme/shop/Order}. */
    private static String packagePrefix(String name) {
        String[] parts = name.split("/");
        return String.join("/", Arrays.asList(parts).subList(0, Math.min(2, parts.length - 1)));
    }

    private @Nullable String refusal(String name) {
        if (name.startsWith(ProcessLocalTypes.GRIDS_OWN)) {
            return null;
        }
        for (Map.Entry<String, String> each : ProcessLocalTypes.REMEDIES.entrySet()) {
            String refused = each.getKey();
            boolean isPackage = refused.endsWith("/");
            if (hierarchy.ancestor(name, isPackage ? ancestor -> ancestor.startsWith(refused) : refused::equals)
                    != null) {
                return each.getValue();
            }
        }
        if (SYNCHRONIZED_CLASSES.contains(name) || hierarchy.ancestor(name, CONCURRENT_COLLECTIONS::contains) != null) {
            return ThreadSafeCollections.REMEDY;
        }
        return isUnserializable(name) ? NOT_SERIALIZABLE : null;
    }

    /** Returns whether a class is a concrete JDK class whose instances cannot be sent to another process. */
    private boolean isUnserializable(String name) {
        ClassSummary facts =
                ClassHierarchy.isJdkClass(name) && !SUPPORTED_JDK_TYPES.contains(name) ? hierarchy.summary(name) : null;
        return facts != null
                && !facts.is(Opcodes.ACC_INTERFACE)
                && !facts.is(Opcodes.ACC_ABSTRACT)
                && !hierarchy.isSerializable(name);
    }

    /** Returns the declared class of a field and the declared classes of its elements. */
    private Set<String> classesIn(Field field) {
        var classes = new LinkedHashSet<String>();
        Type type = Type.getType(field.descriptor());
        Type element = type.getSort() == Type.ARRAY ? type.getElementType() : type;
        if (element.getSort() == Type.OBJECT) {
            classes.add(element.getInternalName()); // the erased bound, if the type is a type variable
        }
        if (field.signature() != null) {
            new SignatureReader(field.signature()).acceptType(new ElementTypeCollector(classes));
        }
        return classes;
    }

    /**
     * Collects the classes in a generic type whose instances a field may hold. Type arguments of functions and of
     * {@code Class} are ignored.
     */
    private final class ElementTypeCollector extends SignatureVisitor {
        private final Set<String> found;
        private String outer = "";

        ElementTypeCollector(Set<String> found) {
            super(Opcodes.ASM9);
            this.found = found;
        }

        @Override
        public void visitClassType(String name) {
            outer = name;
            found.add(name);
        }

        @Override
        public void visitInnerClassType(String name) {
            found.remove(outer);
            outer += "$" + name;
            found.add(outer);
        }

        @Override
        public SignatureVisitor visitTypeArgument(char wildcard) {
            return wildcard != SUPER && holdsArguments(outer)
                    ? new ElementTypeCollector(found)
                    : new SignatureVisitor(Opcodes.ASM9) {};
        }
    }

    /** Returns whether a class is a JDK collection, map or similar container. */
    boolean isContainer(String name) {
        return ClassHierarchy.isJdkClass(name) && hierarchy.ancestor(name, CONTAINERS::contains) != null;
    }

    private boolean holdsArguments(String name) {
        if (ClassHierarchy.isJdkClass(name)) {
            return isContainer(name);
        }
        ClassSummary facts = hierarchy.summary(name);
        return facts != null && !facts.is(Opcodes.ACC_INTERFACE);
    }

    /** Returns whether values of the given type are immutable or are shared objects themselves. */
    boolean isImmutableOrShared(Type type) {
        return isImmutableOrShared(type, new HashSet<>());
    }

    private boolean isImmutableOrShared(Type type, Set<String> seen) {
        if (type.getSort() < Type.ARRAY) {
            return true;
        }
        if (type.getSort() == Type.ARRAY) {
            return false;
        }
        String name = type.getInternalName();
        if (IMMUTABLE_TYPES.contains(name)
                || name.startsWith("java/time/")
                || name.startsWith(ProcessLocalTypes.GRIDS_OWN)
                || hierarchy.isShared(type)
                || !seen.add(name)) {
            return true;
        }
        if (hierarchy.ancestor(name, "java/lang/Enum"::equals) != null) {
            return true;
        }
        ClassSummary facts = hierarchy.summary(name);
        return facts != null
                && "java/lang/Record".equals(facts.superName())
                && facts.fields().stream()
                        .filter(each -> !each.is(Opcodes.ACC_STATIC))
                        .allMatch(each -> isImmutableOrShared(Type.getType(each.descriptor()), seen));
    }
}
