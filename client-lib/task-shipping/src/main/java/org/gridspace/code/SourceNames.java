package org.gridspace.code;

import java.lang.invoke.SerializedLambda;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.gridspace.code.ReachableCode.Method;
import org.gridspace.code.VariableUsage.Site;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Reads the names of variables and the line numbers from class files, for messages. Not thread-safe. */
final class SourceNames {
    /** The name of the receiver in {@code this::method}. */
    static final String THIS = "`this`";

    private final Map<String, ClassNode> classes = new HashMap<>();

    /** Returns a class with its debug information. A class that cannot be read has no methods. */
    private ClassNode read(String name, ClassLoader loader) {
        return classes.computeIfAbsent(name, unused -> {
            var node = new ClassNode();
            ClassFile file = GeneratedClasses.find(name, loader);
            try {
                if (file != null) {
                    new ClassReader(file.bytes()).accept(node, ClassReader.SKIP_FRAMES);
                }
            } catch (IllegalArgumentException e) {
                return new ClassNode(); // The class file version is newer than ASM supports.
            }
            return node;
        });
    }

    private @Nullable MethodNode read(Method method) {
        return new ParsedClass(
                        read(method.owner().name(), method.owner().loader()),
                        method.owner().loader())
                .method(method.node().name, method.node().desc);
    }

    /** Returns the end of a label, such as {@code " (Main.java:12)"}, or an empty string if the line is unknown. */
    String lineOf(@Nullable Site site) {
        MethodNode withLines = site == null ? null : read(site.method());
        if (site == null || withLines == null) {
            return "";
        }
        int before = 0;
        for (AbstractInsnNode at = Branches.previous(site.instruction()); at != null; at = Branches.previous(at)) {
            before++;
        }
        for (AbstractInsnNode each : withLines.instructions) {
            if (each.getOpcode() >= 0 && before-- == 0) {
                return lineOf(
                        read(site.method().owner().name(), site.method().owner().loader()), each);
            }
        }
        return "";
    }

    private static String lineOf(ClassNode in, AbstractInsnNode instruction) {
        for (AbstractInsnNode each = instruction; each != null; each = each.getPrevious()) {
            if (each instanceof LineNumberNode line && in.sourceFile != null) {
                return " (" + in.sourceFile + ":" + line.line + ")";
            }
        }
        return "";
    }

    /**
     * Returns the name of a parameter in backquotes, or null if the class was compiled without names.
     *
     * @param index the position of the parameter, where a receiver comes first
     */
    @Nullable
    String parameter(Method method, int index) {
        MethodNode withNames = read(method);
        int slot = method.isStatic() || index == 0 ? 0 : 1;
        Type[] types = Type.getArgumentTypes(method.node().desc);
        for (int i = 0; i < Math.min(types.length, method.isStatic() ? index : index - 1); i++) {
            slot += types[i].getSize();
        }
        return withNames == null ? null : local(withNames, slot, 0);
    }

    private static @Nullable String local(MethodNode method, int slot, int position) {
        for (LocalVariableNode each : Objects.requireNonNullElse(method.localVariables, List.<LocalVariableNode>of())) {
            if (each.index == slot
                    && method.instructions.indexOf(each.start) <= position
                    && position < method.instructions.indexOf(each.end)) {
                return "`" + each.name + "`";
            }
        }
        return null;
    }

    /**
     * Returns the name and line of the receiver of a method reference such as {@code results::add}. There are several
     * if the class has the same reference more than once, because a lambda does not know where it was created.
     */
    List<String> receivers(SerializedLambda lambda, ClassLoader loader) {
        ClassNode home = read(lambda.getCapturingClass(), loader);
        List<String> found = new ArrayList<>();
        for (MethodNode method : home.methods) {
            for (AbstractInsnNode each : method.instructions) {
                if (creates(each, lambda) && !method.name.equals("$deserializeLambda$")) {
                    String name = Objects.requireNonNullElse(
                            receiver(method, each), "the object of `::" + lambda.getImplMethodName() + "`");
                    found.add(name + lineOf(home, each));
                }
            }
        }
        return found.stream().distinct().toList();
    }

    private static boolean creates(AbstractInsnNode instruction, SerializedLambda lambda) {
        Handle target = ReachableCode.lambdaTarget(instruction);
        return target != null
                && instruction instanceof InvokeDynamicInsnNode dynamic
                && target.getName().equals(lambda.getImplMethodName())
                && target.getDesc().equals(lambda.getImplMethodSignature())
                && Type.getArgumentCount(dynamic.desc) == 1
                && dynamic.name.equals(lambda.getFunctionalInterfaceMethodName());
    }

    private static @Nullable String receiver(MethodNode method, AbstractInsnNode creation) {
        AbstractInsnNode source = Branches.previous(creation);
        while (source != null && isNullCheck(source)) {
            source = Branches.previous(source);
        }
        if (source instanceof VarInsnNode load) {
            boolean isThis = load.var == 0 && (method.access & Opcodes.ACC_STATIC) == 0;
            return isThis ? THIS : local(method, load.var, method.instructions.indexOf(load));
        }
        return source instanceof FieldInsnNode field ? "`" + field.name.replaceFirst("^val\\$", "") + "`" : null;
    }

    private static boolean isNullCheck(AbstractInsnNode instruction) {
        return instruction.getOpcode() == Opcodes.POP
                || instruction.getOpcode() == Opcodes.DUP
                || instruction instanceof MethodInsnNode call
                        && (call.name.equals("requireNonNull") || call.name.equals("getClass"));
    }
}
