package org.gridspace.code;

import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.gridspace.code.StaticInitializer.Statement;
import org.gridspace.graph.DeclaredFields;
import org.gridspace.graph.UnsafeFieldAccessor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Selects the statements of a static initializer that create the class's {@linkplain SelfResolvingObjects
 * self-resolving} constants. Deserializing such a constant looks it up in the class, so the sandbox must create it
 * first, like an enum constant. Single-use and confined to one thread.
 */
final class SingletonInitialization {
    private final ParsedClass owner;
    private final String location;
    private final Set<String> constants = new HashSet<>();

    /** The constants, and the static fields that are needed to create them and to look them up. */
    private final Set<String> fields = new HashSet<>();

    private SingletonInitialization(ParsedClass owner) {
        this.owner = owner;
        this.location = ClassFile.locationOf(owner.name(), owner.loader());
    }

    /** Matches the statements that must run in the sandbox. Most classes have none. */
    static Predicate<Statement> of(ParsedClass owner, StaticInitializer initializer) {
        var selection = new SingletonInitialization(owner);
        ClassFile.load(owner.name(), owner.loader()).ifPresent(selection::findConstants);
        for (int known = 0; known < selection.fields.size(); ) {
            known = selection.fields.size();
            selection.fields.addAll(selection.fieldsReadBy(initializer.instructions(selection::includes)));
        }
        return selection::includes;
    }

    private boolean includes(Statement statement) {
        return statement.writes().isEmpty()
                ? statement.reads().stream().anyMatch(field -> fields.contains(field) && !constants.contains(field))
                : !Collections.disjoint(statement.writes(), fields);
    }

    private void findConstants(Class<?> loaded) {
        for (FieldNode field : owner.node().fields) {
            if (Modifier.isStatic(field.access) && Modifier.isFinal(field.access)) {
                try {
                    Object value = UnsafeFieldAccessor.constant(DeclaredFields.named(loaded, field.name));
                    if (value != null) {
                        addIfSelfResolving(field.name, value, loaded);
                    }
                } catch (NoSuchFieldException | LinkageError e) {
                    continue; // The field has the type of an absent dependency, so it is always null.
                }
            }
        }
    }

    /** Ignores a value that another class has created, and that is looked up there. */
    private void addIfSelfResolving(String field, Object value, Class<?> loaded) {
        Set<String> lookedUp = new HashSet<>();
        Set<String> seen = new HashSet<>();
        Predicate<Class<?>> dependsOnOwner = type -> {
            for (String method : SelfResolvingObjects.METHODS) {
                follow(type.getName().replace('.', '/'), method, "()Ljava/lang/Object;", seen, lookedUp);
            }
            return type == loaded || !lookedUp.isEmpty();
        };
        if (SelfResolvingObjects.resolvesToItself(value, owner.loader(), dependsOnOwner)) {
            constants.add(field);
            fields.add(field);
            fields.addAll(lookedUp);
        }
    }

    private Set<String> fieldsReadBy(Iterable<AbstractInsnNode> code) {
        Set<String> read = new HashSet<>();
        scan(code, new HashSet<>(), read);
        return read;
    }

    /** Collects the owner's static fields that code reads, directly or in methods of the same jar or directory. */
    private void scan(Iterable<AbstractInsnNode> code, Set<String> seen, Set<String> read) {
        for (AbstractInsnNode each : code) {
            if (each instanceof FieldInsnNode field
                    && field.getOpcode() == Opcodes.GETSTATIC
                    && field.owner.equals(owner.name())) {
                read.add(field.name);
            } else if (each instanceof MethodInsnNode call) {
                follow(call.owner, call.name, call.desc, seen, read);
            }
        }
    }

    private void follow(String type, String name, String descriptor, Set<String> seen, Set<String> read) {
        if (type.startsWith("[")
                || ClassShippingRules.isJdk(type)
                || !seen.add(type + "." + name + descriptor)
                || !ClassFile.locationOf(type, owner.loader()).equals(location)) {
            return;
        }
        ClassFile file = GeneratedClasses.findSourceClass(type, owner.loader());
        MethodNode method = file == null ? null : ParsedClass.of(file).method(name, descriptor);
        if (method != null) {
            scan(method.instructions, seen, read);
        }
    }
}
