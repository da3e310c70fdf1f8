package org.gridspace.code.digest;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** The digests of the members of one class, without debug data and without the names that a compiler invents. Immutable once created. */
public final class ClassCode {
    private static final String CAPTURED = "val$";
    private static final Pattern DYNAMIC_LANGUAGE = Pattern.compile("groovy/|clojure/");

    private final String name;
    private final Part declaration;
    private final Map<String, Part> methods = new TreeMap<>();

    /**
     * A method, or the rest of the class.
     *
     * @param label names it for the user; overloaded methods have the same label
     * @param mentions the string constants in it, and the names and descriptors of the methods that it calls
     * @param triggers the mentions that make it count, or an empty list if it always counts
     */
    record Part(String label, Digest digest, Set<String> mentions, List<String> triggers, Role role) {}

    enum Role {
        MAIN,
        LAMBDA,
        OTHER
    }

    private ClassCode(ClassNode node, boolean isDynamic) {
        name = node.name;
        var reader = new Reader(node, isDynamic);
        for (MethodNode method : node.methods) {
            if (!method.name.equals("$deserializeLambda$")) {
                methods.put(method.name + method.desc, reader.partOf(method));
            }
        }
        declaration = reader.declaration();
    }

    /** Reads a class file. Returns null if it is damaged, or newer than the parser. */
    public static @Nullable ClassCode of(byte[] classFile) {
        try {
            var node = new ClassNode();
            new ClassReader(classFile).accept(node, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            return new ClassCode(
                    node,
                    DYNAMIC_LANGUAGE
                            .matcher(new String(classFile, StandardCharsets.ISO_8859_1))
                            .find());
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            return null;
        }
    }

    String name() {
        return name;
    }

    List<Part> parts() {
        return Stream.concat(Stream.of(declaration), methods.values().stream()).toList();
    }

    /** Returns the body of a lambda, given its name and descriptor, or null if the class has no such lambda. */
    @Nullable
    Part lambda(String signature) {
        Part method = methods.get(signature);
        return method != null && method.role == Role.LAMBDA ? method : null;
    }

    /** Returns the digests of the bodies of the lambdas, by their names and descriptors. */
    public Map<String, Digest> lambdas() {
        Map<String, Digest> bodies = new TreeMap<>();
        methods.forEach((signature, method) -> {
            if (method.role == Role.LAMBDA) {
                bodies.put(signature, method.digest);
            }
        });
        return bodies;
    }

    /** Returns the words for a lambda, such as "a lambda in Main.main", or for the method of a method reference. */
    public static String labelOf(String owner, String method) {
        String[] words = method.split("\\$", -1);
        String home = owner.replace('/', '.') + ".";
        return method.contains("lambda$") && words.length > 1
                ? "a lambda in " + home + words[method.startsWith("lambda$") ? 1 : 0]
                : home + method;
    }

    /** Rewrites the members of a class into their canonical form, and hashes that. */
    private static final class Reader {
        private final ClassNode node;
        private final boolean isDynamic;
        private final Map<String, MethodNode> lambdas = new HashMap<>();
        private final Map<String, String> capturedFields = new HashMap<>();
        private final Map<MethodNode, Part> done = new HashMap<>();
        private final Set<MethodNode> begun = new HashSet<>();

        Reader(ClassNode node, boolean isDynamic) {
            this.node = node;
            this.isDynamic = isDynamic;
            for (MethodNode method : node.methods) {
                if ((method.access & Opcodes.ACC_PRIVATE) != 0 && method.name.contains("lambda$")) {
                    lambdas.put(method.name + method.desc, method);
                }
            }
            for (FieldNode field : node.fields) {
                if (field.name.startsWith(CAPTURED)) {
                    capturedFields.put(field.name, CAPTURED + capturedFields.size());
                    field.name = capturedFields.get(field.name);
                }
            }
        }

        Part partOf(MethodNode method) {
            Part known = done.get(method);
            if (known != null) {
                return known;
            }
            begun.add(method);
            Set<String> mentions = new HashSet<>();
            method.instructions.forEach(instruction -> rewrite(instruction, mentions));
            addStrings(method.visibleAnnotations, mentions);
            String signature = method.name + method.desc;
            Role role =
                    lambdas.containsKey(signature) ? Role.LAMBDA : method.name.equals("main") ? Role.MAIN : Role.OTHER;
            var writer = new ClassWriter(0);
            writer.visit(Opcodes.V17, 0, node.name, null, null, null);
            method.accept(writer.visitMethod(
                    method.access, role == Role.LAMBDA ? "lambda" : method.name, method.desc, method.signature, null));
            boolean isHidden = (method.access & (Opcodes.ACC_STATIC | Opcodes.ACC_PUBLIC)) == Opcodes.ACC_STATIC
                    && method.visibleAnnotations == null
                    && !method.name.equals("<clinit>");
            boolean isOptional = role == Role.LAMBDA || !isDynamic && (role == Role.MAIN || isHidden);
            var part = new Part(
                    labelOf(node.name, method.name),
                    Digest.of(writer.toByteArray()),
                    mentions,
                    isOptional ? List.of(signature, method.name) : List.of(),
                    role);
            done.put(method, part);
            return part;
        }

        private void rewrite(AbstractInsnNode instruction, Set<String> mentions) {
            if (instruction instanceof MethodInsnNode call) {
                mentions.add(call.name + call.desc);
            } else if (instruction instanceof LdcInsnNode constant) {
                constant.cst = rewrite(constant.cst, mentions);
            } else if (instruction instanceof FieldInsnNode field && field.owner.equals(node.name)) {
                field.name = capturedFields.getOrDefault(field.name, field.name);
            } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
                mentions.add(dynamic.bsm.getName() + dynamic.bsm.getDesc());
                dynamic.bsmArgs = Stream.of(dynamic.bsmArgs)
                        .map(each -> rewrite(each, mentions))
                        .toArray();
            }
        }

        /** Names a lambda by its body, because its name has a number and depends on the names of variables. */
        private Object rewrite(Object constant, Set<String> mentions) {
            if (constant instanceof String text) {
                mentions.add(text);
            } else if (constant instanceof Handle target) {
                String signature = target.getName() + target.getDesc();
                MethodNode lambda = target.getOwner().equals(node.name) ? lambdas.get(signature) : null;
                if (lambda != null && (done.containsKey(lambda) || !begun.contains(lambda))) {
                    Part body = partOf(lambda);
                    mentions.addAll(body.mentions);
                    return new Handle(
                            target.getTag(), node.name, body.digest.toString(), target.getDesc(), target.isInterface());
                }
                mentions.add(signature);
            }
            return constant;
        }

        private static void addStrings(@Nullable Object value, Set<String> mentions) {
            if (value instanceof String text) {
                mentions.add(text);
            } else if (value instanceof List<?> values) {
                values.forEach(each -> addStrings(each, mentions));
            } else if (value instanceof AnnotationNode annotation) {
                addStrings(annotation.values, mentions);
            }
        }

        /** Must be called last. Leaves out the lists of nested classes, to which an edit of {@code main} may add. */
        Part declaration() {
            Set<String> mentions = new HashSet<>();
            addStrings(node.visibleAnnotations, mentions);
            for (FieldNode field : node.fields) {
                addStrings(field.value, mentions);
                addStrings(field.visibleAnnotations, mentions);
            }
            node.methods.clear();
            node.innerClasses.clear();
            node.nestMembers = null;
            node.outerClass = null;
            var writer = new ClassWriter(0);
            node.accept(writer);
            return new Part(
                    "the class " + node.name.replace('/', '.'),
                    Digest.of(writer.toByteArray()),
                    mentions,
                    List.of(),
                    Role.OTHER);
        }
    }
}
