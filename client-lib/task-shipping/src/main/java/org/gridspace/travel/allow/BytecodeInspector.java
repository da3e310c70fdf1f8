package org.gridspace.travel.allow;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gridspace.graph.ClassCache;
import org.gridspace.graph.ClassLayout;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Analyzes the bytecode of a class, for example to find its lambdas and the fields that its {@code equals} and
 * {@code hashCode} methods read. Stateless.
 */
final class BytecodeInspector {
    private static final Set<String> COMPARING = Set.of("hashCode", "equals", "compareTo", "compare");
    private static final String METAFACTORY = "java/lang/invoke/LambdaMetafactory";
    private static final int MAJOR_VERSION_OFFSET = 7;

    private static final ClassValue<Map<String, List<LambdaSite>>> LAMBDAS =
            new ClassCache<>(BytecodeInspector::lambdas);

    private static final ClassValue<Optional<Set<String>>> COMPARED_FIELDS =
            new ClassCache<>(type -> Optional.ofNullable(findComparedFields(type)));

    /** The names of the fields that a class and its nest assign outside its constructors. */
    private static final ClassValue<Optional<Set<String>>> ASSIGNED_FIELDS =
            new ClassCache<>(type -> Optional.ofNullable(findAssignedFields(type)));

    private record LambdaSite(String owner, String instantiated) {}

    private BytecodeInspector() {}

    /** Returns the parsed class, or null if its class file is not available. */
    private static @Nullable ClassNode parse(Class<?> type) {
        try (InputStream in = type.getResourceAsStream("/" + Type.getInternalName(type) + ".class")) {
            if (in == null) {
                return null;
            }
            byte[] bytes = in.readAllBytes();
            bytes[MAJOR_VERSION_OFFSET] = Opcodes.V17; // ASM rejects later versions than it knows
            var node = new ClassNode();
            new ClassReader(bytes).accept(node, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            return node;
        } catch (IOException | IllegalArgumentException e) {
            return null;
        }
    }

    /** See {@link org.gridspace.graph.AllowedClasses#findLambda}. */
    static @Nullable String findLambda(Class<?> home, Class<?> face, Class<?> owner, String method, int captured) {
        for (LambdaSite site : LAMBDAS.get(home).getOrDefault(key(face.getName(), method, captured), List.of())) {
            try { // the stream may name the superclass that declares the method
                if (owner.isAssignableFrom(Class.forName(site.owner(), false, home.getClassLoader()))) {
                    return site.instantiated();
                }
            } catch (ClassNotFoundException e) {
                continue; // this lambda refers to an optional library that is missing
            }
        }
        return null;
    }

    private static String key(String face, String implementation, int captured) {
        return face + " " + implementation + " " + captured;
    }

    private static Map<String, List<LambdaSite>> lambdas(Class<?> home) {
        Map<String, List<LambdaSite>> found = new HashMap<>();
        ClassNode node = parse(home);
        for (MethodNode method : node == null ? List.<MethodNode>of() : node.methods) {
            for (AbstractInsnNode each : method.instructions) {
                if (each instanceof InvokeDynamicInsnNode site
                        && site.bsm.getOwner().equals(METAFACTORY)
                        && site.bsmArgs[1] instanceof Handle code) {
                    String face = Type.getReturnType(site.desc).getClassName();
                    String implementation = code.getName() + " " + code.getDesc();
                    found.computeIfAbsent(
                                    key(face, implementation, Type.getArgumentTypes(site.desc).length),
                                    unused -> new ArrayList<>())
                            .add(new LambdaSite(code.getOwner().replace('/', '.'), site.bsmArgs[2].toString()));
                }
            }
        }
        return found;
    }

    /** See {@link org.gridspace.graph.AllowedClasses#comparedFields}. */
    static @Nullable Set<String> comparedFields(Class<?> type) {
        return COMPARED_FIELDS.get(type).orElse(null);
    }

    private static @Nullable Set<String> findComparedFields(Class<?> type) {
        Set<String> owners = new HashSet<>();
        List<MethodNode> methods = new ArrayList<>();
        Class<?> each = type;
        for (; !ClassLayout.isJdk(each); each = each.getSuperclass()) {
            ClassNode node = parse(each);
            if (node == null) {
                return null;
            }
            owners.add(node.name);
            methods.addAll(node.methods);
        }
        // The JDK may call any method of a subclass, a collection or a map, as in AbstractList.hashCode.
        boolean isOpaque = each != Object.class && each != Number.class && each != Record.class
                || Iterable.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type);
        return isOpaque ? null : follow(owners, methods);
    }

    /** Follows the calls within the class. Returns null if the object may be passed to any other code than the JDK's. */
    private static @Nullable Set<String> follow(Set<String> owners, List<MethodNode> methods) {
        Set<String> fields = new HashSet<>();
        Set<String> seen = new HashSet<>();
        Deque<String> names = new ArrayDeque<>(COMPARING);
        for (String name = names.poll(); name != null; name = names.poll()) {
            if (seen.add(name) && !scanAll(name, owners, methods, fields, names)) {
                return null;
            }
        }
        return Set.copyOf(fields);
    }

    private static boolean scanAll(
            String name, Set<String> owners, List<MethodNode> methods, Set<String> fields, Deque<String> called) {
        boolean isKnown = COMPARING.contains(name) || name.equals("getClass");
        for (MethodNode method : methods) {
            if (method.name.equals(name)) {
                isKnown = true;
                for (AbstractInsnNode each : method.instructions) {
                    if (!scan(each, owners, fields, called)) {
                        return false;
                    }
                }
            }
        }
        return isKnown; // otherwise an interface has the code
    }

    private static boolean scan(AbstractInsnNode each, Set<String> owners, Set<String> fields, Deque<String> called) {
        if (each instanceof FieldInsnNode field) {
            fields.add(field.name);
        } else if (each instanceof MethodInsnNode call && owners.contains(call.owner)) {
            called.add(call.name);
        } else if (each instanceof MethodInsnNode call) {
            if (call.name.equals("toString")
                    || call.name.equals("valueOf") && call.desc.startsWith("(Ljava/lang/Object")) {
                called.add("toString");
            }
            return call.owner.startsWith("java/") || COMPARING.contains(call.name);
        }
        return !(each instanceof InvokeDynamicInsnNode);
    }

    /** Returns whether code other than the constructors of a class may assign one of its private fields. */
    static boolean mayAssign(Class<?> owner, String field) {
        Optional<Set<String>> assigned = ASSIGNED_FIELDS.get(owner);
        return assigned.isEmpty() || assigned.get().contains(field);
    }

    private static @Nullable Set<String> findAssignedFields(Class<?> owner) {
        Set<String> fields = new HashSet<>();
        for (Class<?> member : owner.getNestMembers()) {
            ClassNode node = parse(member);
            if (node == null) {
                return null;
            }
            for (MethodNode method : node.methods) {
                if (member != owner || !method.name.equals("<init>")) {
                    addAssigned(method, fields);
                }
            }
        }
        return fields;
    }

    private static void addAssigned(MethodNode method, Set<String> fields) {
        for (AbstractInsnNode each : method.instructions) {
            if (each instanceof FieldInsnNode field && field.getOpcode() == Opcodes.PUTFIELD) {
                fields.add(field.name);
            }
        }
    }
}
