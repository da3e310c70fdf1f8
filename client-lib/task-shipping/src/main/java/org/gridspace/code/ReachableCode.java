package org.gridspace.code;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Indexes the methods that a task may run, by the fields that they use and the methods that they call. Not thread-safe. */
final class ReachableCode {
    private final ClassLoader loader;
    private final Map<String, Optional<ParsedClass>> classes = new HashMap<>();
    private final Set<String> owners = new HashSet<>();
    private final Map<String, List<Method>> bySignature = new HashMap<>();
    private final Map<String, List<Method>> users = new HashMap<>();
    private final Map<List<String>, List<Method>> calls = new HashMap<>();

    /** A method with its declaring class. */
    record Method(ParsedClass owner, MethodNode node) {
        String signature() {
            return node.name + node.desc;
        }

        boolean isStatic() {
            return (node.access & Opcodes.ACC_STATIC) != 0;
        }
    }

    /** @param loader finds the classes of libraries */
    ReachableCode(Collection<Method> methods, ClassLoader loader) {
        this.loader = loader;
        for (Method method : methods) {
            classes.put(method.owner().name(), Optional.of(method.owner()));
            owners.add(method.owner().name());
        }
        for (Method method : methods) {
            if (method.node().instructions.size() > 0) {
                add(bySignature, method.signature(), method);
                method.node().instructions.forEach(instruction -> index(instruction, method));
            }
        }
    }

    private void index(AbstractInsnNode instruction, Method in) {
        if (instruction instanceof FieldInsnNode field) {
            add(users, keyOf(field), in);
        } else if (instruction instanceof MethodInsnNode call) {
            add(users, call.name + call.desc, in);
        } else {
            Handle target = lambdaTarget(instruction);
            if (target != null) {
                add(users, target.getName() + target.getDesc(), in);
            }
        }
    }

    private static void add(Map<String, List<Method>> index, String key, Method method) {
        List<Method> methods = index.computeIfAbsent(key, unused -> new ArrayList<>(1));
        if (methods.isEmpty() || methods.get(methods.size() - 1).node() != method.node()) {
            methods.add(method);
        }
    }

    /** Returns the implementation method if an instruction creates a lambda, or else null. */
    static @Nullable Handle lambdaTarget(AbstractInsnNode instruction) {
        return instruction instanceof InvokeDynamicInsnNode dynamic
                        && dynamic.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                        && dynamic.bsmArgs[1] instanceof Handle target
                ? target
                : null;
    }

    /** Returns the key of a field, such as {@code com/acme/Main.size}. */
    static String keyOf(Class<?> owner, String field) {
        return owner.getName().replace('.', '/') + "." + field;
    }

    /** Returns the key of the field that an instruction uses, which the named class may have inherited. */
    String keyOf(FieldInsnNode use) {
        for (ParsedClass at = parsed(use.owner); at != null; at = parsed(at.node().superName)) {
            if (at.field(use.name, use.desc) != null) {
                return at.name() + "." + use.name;
            }
        }
        return use.owner + "." + use.name;
    }

    /** Returns the methods that use a field or call a method, given its key or its signature. */
    List<Method> usersOf(String member) {
        return users.getOrDefault(member, List.of());
    }

    /** Returns the reachable methods that a call may run. */
    List<Method> targetsOf(String owner, String name, String descriptor) {
        return calls.computeIfAbsent(List.of(owner, name, descriptor), unused -> findTargets(owner, name, descriptor));
    }

    private List<Method> findTargets(String owner, String name, String descriptor) {
        List<Method> candidates = bySignature.getOrDefault(name + descriptor, List.of());
        boolean isOwnCode = owners.contains(owner) || MethodNames.isFunction(owner);
        List<Method> targets = new ArrayList<>();
        for (Method each : candidates) {
            boolean isFinal =
                    each.isStatic() || name.equals("<init>") || (each.node().access & Opcodes.ACC_PRIVATE) != 0;
            if (isFinal && each.owner().name().equals(owner)) {
                return List.of(each);
            } else if (isOwnCode && isSubtype(each.owner().name(), owner)
                    || !name.equals("<init>") && isSubtype(owner, each.owner().name())) {
                targets.add(each);
            }
        }
        return targets;
    }

    private boolean isSubtype(@Nullable String type, String supertype) {
        ParsedClass parsed = supertype.equals(type) ? null : parsed(type);
        return supertype.equals(type)
                || parsed != null
                        && (isSubtype(parsed.node().superName, supertype)
                                || parsed.node().interfaces.stream().anyMatch(each -> isSubtype(each, supertype)));
    }

    /** Returns the code of a library's method, or null if the method is abstract or belongs to the JDK. */
    @Nullable
    Method libraryMethod(String owner, String name, String descriptor) {
        for (ParsedClass at = parsed(owner); at != null; at = parsed(at.node().superName)) {
            MethodNode method = at.method(name, descriptor);
            if (method != null) {
                return method.instructions.size() == 0 ? null : new Method(at, method);
            }
        }
        return null;
    }

    /** Returns a class outside the JDK, or null if it cannot be read. */
    @Nullable
    ParsedClass parsed(@Nullable String name) {
        if (name == null || name.startsWith("[") || ClassShippingRules.isJdk(name)) {
            return null;
        }
        return classes.computeIfAbsent(
                        name,
                        unused -> Optional.ofNullable(ClassFile.find(name, loader))
                                .flatMap(ParsedClass::readable))
                .orElse(null);
    }
}
