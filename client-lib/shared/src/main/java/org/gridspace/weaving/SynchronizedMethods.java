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
 * Makes a shared class's {@code synchronized} methods enter and leave its monitor as others' processes know it. What a method does moves to a private one; the one
 * that remains locks around it just as Java's compiler does around a block, since HotSpot never compiles what it can't see to leave what it enters. No state.
 */
final class SynchronizedMethods {
    private static final String BODY = "gridspace$locked$";
    private static final String ANY = "java/lang/Throwable";

    private SynchronizedMethods() {}

    static void weave(ClassNode its, Remarks remarks) {
        for (MethodNode each : List.copyOf(its.methods)) {
            if ((each.access & Opcodes.ACC_SYNCHRONIZED) == 0) {
                continue;
            }
            if ((each.access & Opcodes.ACC_STATIC) != 0) {
                remarks.warnings.add(
                        remarks.method(each.name)
                                + " is static and synchronized: each process has a monitor of its own for it. Make it a method of a shared object to exclude others");
            } else if ((each.access & Opcodes.ACC_NATIVE) != 0) {
                remarks.refusals.add(remarks.method(each.name)
                        + " is native and synchronized: call it in a synchronized method instead");
            } else {
                its.methods.add(its.methods.indexOf(each) + 1, split(its, each));
            }
        }
    }

    /** Leaves the method with what locks around its former code, which is returned. */
    private static MethodNode split(ClassNode its, MethodNode method) {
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
        lockAround(its, method, body);
        return body;
    }

    private static void lockAround(ClassNode its, MethodNode method, MethodNode body) {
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
        method.visitMethodInsn(Opcodes.INVOKESPECIAL, its.name, body.name, body.desc, false);
        leave(method, held);
        method.visitLabel(end);
        method.visitInsn(Type.getReturnType(method.desc).getOpcode(Opcodes.IRETURN));
        method.visitLabel(failed);
        Object[] local = locals(its, method);
        method.visitFrame(Opcodes.F_NEW, local.length, local, 1, new Object[] {ANY});
        leave(method, held);
        method.visitLabel(failedEnd);
        method.visitInsn(Opcodes.ATHROW);
    }

    /** So that a trace of calls tells where the method is. */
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

    private static Object[] locals(ClassNode its, MethodNode method) {
        var local = new ArrayList<Object>();
        local.add(its.name);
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
        local.add(Ancestry.OBJECT);
        return local.toArray();
    }
}
