package org.gridspace.weaving;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Rewrites the {@code synchronized} methods of a shared class to use the distributed monitor. The method body moves to
 * a private method, and the original method locks around the call with the same bytecode pattern that javac uses for a
 * block. HotSpot compiles a method only if it can verify that monitor entries and exits are balanced. Stateless.
 */
final class SynchronizedMethodWeaver {
    private static final String BODY = "gridspace$locked$";
    private static final String THROWABLE = "java/lang/Throwable";

    private SynchronizedMethodWeaver() {}

    static void weave(ClassNode classNode, WeavingDiagnostics diagnostics) {
        for (MethodNode each : List.copyOf(classNode.methods)) {
            if ((each.access & Opcodes.ACC_SYNCHRONIZED) == 0) {
                continue;
            }
            if ((each.access & Opcodes.ACC_STATIC) != 0) {
                diagnostics.refusals.add(diagnostics.method(each.name)
                        + " is static and synchronized, so it locks only within one process. Make it an"
                        + " instance method of a shared object to exclude other processes");
            } else if ((each.access & Opcodes.ACC_NATIVE) != 0) {
                diagnostics.refusals.add(
                        diagnostics.method(each.name) + " is native and synchronized; call the native method from a"
                                + " separate synchronized method instead");
            } else {
                classNode.methods.add(classNode.methods.indexOf(each) + 1, split(classNode, each));
            }
        }
    }

    /** Moves the method's code to a new method, which is returned, and replaces it with a locking wrapper. */
    private static MethodNode split(ClassNode classNode, MethodNode method) {
        var body = new MethodNode(
                Opcodes.ASM9,
                Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC,
                BODY + method.name,
                method.desc,
                null,
                method.exceptions.toArray(String[]::new));
        body.instructions = method.instructions;
        body.tryCatchBlocks = method.tryCatchBlocks;
        body.localVariables = method.localVariables;
        body.visibleLocalVariableAnnotations = method.visibleLocalVariableAnnotations;
        body.invisibleLocalVariableAnnotations = method.invisibleLocalVariableAnnotations;
        body.maxStack = method.maxStack;
        body.maxLocals = method.maxLocals;
        method.access &= ~Opcodes.ACC_SYNCHRONIZED;
        method.instructions = new InsnList();
        method.tryCatchBlocks = new ArrayList<>();
        method.localVariables = null;
        method.visibleLocalVariableAnnotations = null;
        method.invisibleLocalVariableAnnotations = null;
        lockAround(classNode, method, body);
        return body;
    }

    private static void lockAround(ClassNode classNode, MethodNode method, MethodNode body) {
        var start = new Label();
        var end = new Label();
        var failed = new Label();
        var failedEnd = new Label();
        int held = (Type.getArgumentsAndReturnSizes(method.desc) >> 2);
        method.visitTryCatchBlock(start, end, failed, null);
        method.visitTryCatchBlock(failed, failedEnd, failed, null);
        addLine(method, body);
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                SharedMemoryCalls.OWNER,
                "enter",
                "(Ljava/lang/Object;)Ljava/lang/Object;",
                false);
        method.visitInsn(Opcodes.DUP);
        method.visitVarInsn(Opcodes.ASTORE, held);
        method.visitInsn(Opcodes.MONITORENTER);
        method.visitLabel(start);
        method.visitVarInsn(Opcodes.ALOAD, 0);
        int variable = 1;
        for (Type each : Type.getArgumentTypes(method.desc)) {
            method.visitVarInsn(each.getOpcode(Opcodes.ILOAD), variable);
            variable += each.getSize();
        }
        method.visitMethodInsn(Opcodes.INVOKESPECIAL, classNode.name, body.name, body.desc, false);
        leave(method, held);
        method.visitLabel(end);
        method.visitInsn(Type.getReturnType(method.desc).getOpcode(Opcodes.IRETURN));
        method.visitLabel(failed);
        Object[] local = locals(classNode, method);
        method.visitFrame(Opcodes.F_NEW, local.length, local, 1, new Object[] {THROWABLE});
        leave(method, held);
        method.visitLabel(failedEnd);
        method.visitInsn(Opcodes.ATHROW);
    }

    /** Adds a line number to the wrapper so that stack traces show where the method is. */
    private static void addLine(MethodNode method, MethodNode body) {
        for (AbstractInsnNode each : body.instructions) {
            if (each instanceof LineNumberNode line) {
                var here = new Label();
                method.visitLabel(here);
                method.visitLineNumber(line.line, here);
                return;
            }
        }
    }

    private static void leave(MethodNode method, int held) {
        method.visitVarInsn(Opcodes.ALOAD, held);
        method.visitInsn(Opcodes.DUP);
        method.visitMethodInsn(Opcodes.INVOKESTATIC, SharedMemoryCalls.OWNER, "exit", "(Ljava/lang/Object;)V", false);
        method.visitInsn(Opcodes.MONITOREXIT);
    }

    private static Object[] locals(ClassNode classNode, MethodNode method) {
        var local = new ArrayList<Object>();
        local.add(classNode.name);
        for (Type each : Type.getArgumentTypes(method.desc)) {
            local.add(
                    switch (each.getSort()) {
                        case Type.LONG -> Opcodes.LONG;
                        case Type.DOUBLE -> Opcodes.DOUBLE;
                        case Type.FLOAT -> Opcodes.FLOAT;
                        case Type.ARRAY, Type.OBJECT -> each.getInternalName();
                        default -> Opcodes.INTEGER;
                    });
        }
        local.add(ClassHierarchy.OBJECT);
        return local.toArray();
    }
}
