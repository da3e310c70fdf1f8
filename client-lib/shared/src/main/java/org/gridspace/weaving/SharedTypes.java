package org.gridspace.weaving;

import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.gridspace.task.heap.OneProcess;
import org.gridspace.weaving.ClassFacts.Field;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.signature.SignatureReader;
import org.objectweb.asm.signature.SignatureVisitor;

/** What fields of shared objects may hold, and which values can't change in place. Thread-safe. */
final class SharedTypes {
    private static final String CONCURRENT =
            "is shared by its value, so what it does at once is so within one process only. Use it in synchronized methods of the shared class";

    private static final String SYNCHRONIZED =
            "is no shared object, so its synchronized methods exclude threads of one process only. Let it extend SharedObject, or use it in synchronized methods of the shared class";

    private static final Set<String> CONCURRENT_COLLECTIONS = Set.of(
            "java/util/concurrent/ConcurrentMap",
            "java/util/concurrent/ConcurrentLinkedQueue",
            "java/util/concurrent/ConcurrentLinkedDeque",
            "java/util/concurrent/ConcurrentSkipListSet",
            "java/util/concurrent/CopyOnWriteArrayList",
            "java/util/concurrent/CopyOnWriteArraySet");

    /** Their heirs are used for other reasons. */
    private static final Set<String> SYNCHRONIZED_CLASSES = Set.of("java/util/Vector", "java/util/Hashtable");

    private static final String STUCK =
            "it isn't serializable. Make the field transient, then each process has its own, or keep there what it's made of";

    /** Of the JDK, although they aren't serializable. */
    private static final Set<String> TRAVELLING = Set.of(
            Ancestry.OBJECT,
            "java/lang/Void",
            "java/util/Optional",
            "java/util/OptionalInt",
            "java/util/OptionalLong",
            "java/util/OptionalDouble",
            "java/util/logging/Logger");

    private static final Set<String> CONTAINERS =
            Set.of("java/lang/Iterable", "java/util/Map", "java/util/Map$Entry", "java/util/Optional");

    private static final Set<String> FIXED = Set.of(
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

    private final Ancestry ancestry;

    SharedTypes(Ancestry ancestry) {
        this.ancestry = ancestry;
    }

    /**
     * Looks at the shared fields that a class declares.
     *
     * @param handed those of which only their values tell, by name
     */
    void check(ClassFacts its, Set<String> handed, Remarks remarks) {
        for (Field each : its.fields()) {
            boolean isAround = SurroundingObject.is(each.name(), each.access());
            if (each.isShared() && isAround && !ancestry.isShared(Type.getType(each.descriptor()))) {
                remarks.warnings.add(
                        "class " + its.name().replace('/', '.')
                                + " uses the object around it, of which each process has a copy: make the class static, and give it what it needs");
            } else if (each.isShared() && !handed.contains(each.name())) {
                new Look(its.name(), remarks.field(each.name()), remarks).at(each, "");
            }
        }
    }

    /** A look into one shared field. Confined to one thread. */
    private final class Look {
        private final String owner;
        private final String top;
        private final Remarks remarks;
        private final Set<String> seen = new HashSet<>();

        Look(String owner, String top, Remarks remarks) {
            this.owner = owner;
            this.top = top;
            this.remarks = remarks;
        }

        /** @param place where in there, with a blank before it; empty for the field itself */
        void at(Field field, String place) {
            for (String each : classesIn(field)) {
                String name = each.replace('/', '.');
                String reason = refusal(each);
                if (reason != null) {
                    remarks.refusals.add(top + place + " can't hold a " + name + " that processes share: " + reason);
                } else if (SYNCHRONIZED_CLASSES.contains(each)
                        || !each.startsWith(OneProcess.GRIDS_OWN)
                                && ancestry.ancestor(each, CONCURRENT_COLLECTIONS::contains) != null) {
                    remarks.warnings.add(top + place + ": its " + name + " " + CONCURRENT);
                } else if (isCopied(each)) {
                    into(each, place);
                }
            }
        }

        /**
         * Whether a class is the program's own, and its objects go by value with all that they hold. Constants of enums go by their names, and what libraries have inside is
         * their own business.
         */
        private boolean isCopied(String name) {
            return !Ancestry.isJava(name)
                    && family(name).equals(family(owner))
                    && !ancestry.isShared(Type.getObjectType(name))
                    && ancestry.ancestor(name, "java/lang/Enum"::equals) == null;
        }

        private void into(String name, String place) {
            boolean isSerializable = ancestry.isSerializable(name);
            for (ClassFacts its = ancestry.facts(name);
                    its != null && !Ancestry.isJava(its.name()) && seen.add(its.name());
                    its = its.superName() == null ? null : ancestry.facts(its.superName())) {
                if (isSerializable && !ancestry.isSerializable(its.name())) {
                    return; // its fields stay behind
                }
                String type = its.name().replace('/', '.');
                if (its.isSynchronized()) {
                    remarks.warnings.add(top + place + ": its " + type + " " + SYNCHRONIZED);
                }
                for (Field inner : its.fields()) {
                    if (inner.isShared() && !its.writesItself()) {
                        at(inner, " (in " + type + "." + inner.name() + ")");
                    }
                }
            }
        }
    }

    /** {@code com/acme} of {@code com/acme/shop/Order}. */
    private static String family(String name) {
        String[] parts = name.split("/");
        return String.join("/", Arrays.asList(parts).subList(0, Math.min(2, parts.length - 1)));
    }

    private @Nullable String refusal(String name) {
        if (name.startsWith(OneProcess.GRIDS_OWN)) {
            return null;
        }
        for (Map.Entry<String, String> each : OneProcess.REMEDIES.entrySet()) {
            String refused = each.getKey();
            boolean isPackage = refused.endsWith("/");
            if (ancestry.ancestor(name, isPackage ? its -> its.startsWith(refused) : refused::equals) != null) {
                return each.getValue();
            }
        }
        return isStuck(name) ? STUCK : null;
    }

    /** Whether objects of a class of the JDK's can't leave their process by any means. */
    private boolean isStuck(String name) {
        ClassFacts facts = Ancestry.isJava(name) && !TRAVELLING.contains(name) ? ancestry.facts(name) : null;
        return facts != null
                && !facts.is(Opcodes.ACC_INTERFACE)
                && !facts.is(Opcodes.ACC_ABSTRACT)
                && !ancestry.isSerializable(name);
    }

    /** Of what is in a field: its own class, and those of elements, as far as they're declared. */
    private Set<String> classesIn(Field field) {
        var classes = new LinkedHashSet<String>();
        Type type = Type.getType(field.descriptor());
        Type element = type.getSort() == Type.ARRAY ? type.getElementType() : type;
        if (element.getSort() == Type.OBJECT) {
            classes.add(element.getInternalName()); // also where the declaration has a type variable
        }
        if (field.signature() != null) {
            new SignatureReader(field.signature()).acceptType(new Holders(classes));
        }
        return classes;
    }

    /** Finds classes in a generic type. Those of a function's arguments, or of a {@code Class}, aren't held. */
    private final class Holders extends SignatureVisitor {
        private final Set<String> found;
        private String outer = "";

        Holders(Set<String> found) {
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
                    ? new Holders(found)
                    : new SignatureVisitor(Opcodes.ASM9) {};
        }
    }

    /** Whether it's a collection of the JDK's, or the like. */
    boolean isContainer(String name) {
        return Ancestry.isJava(name) && ancestry.ancestor(name, CONTAINERS::contains) != null;
    }

    private boolean holdsArguments(String name) {
        if (Ancestry.isJava(name)) {
            return isContainer(name);
        }
        ClassFacts facts = ancestry.facts(name);
        return facts != null && !facts.is(Opcodes.ACC_INTERFACE);
    }

    /** Whether a value of that type can't change in place, or is a shared object itself. */
    boolean isFixed(Type type) {
        return isFixed(type, new HashSet<>());
    }

    private boolean isFixed(Type type, Set<String> seen) {
        if (type.getSort() < Type.ARRAY) {
            return true;
        }
        if (type.getSort() == Type.ARRAY) {
            return false;
        }
        String name = type.getInternalName();
        if (FIXED.contains(name) || name.startsWith("java/time/") || ancestry.isShared(type) || !seen.add(name)) {
            return true;
        }
        if (ancestry.ancestor(name, "java/lang/Enum"::equals) != null) {
            return true;
        }
        ClassFacts facts = ancestry.facts(name);
        return facts != null
                && "java/lang/Record".equals(facts.superName())
                && facts.fields().stream()
                        .filter(each -> !each.is(Opcodes.ACC_STATIC))
                        .allMatch(each -> isFixed(Type.getType(each.descriptor()), seen));
    }
}
