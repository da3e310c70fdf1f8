package org.gridspace.weaving;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Rewrites {@code synchronized} blocks so that they call {@code SharedMemory}. Two bytecode patterns are recognized:
 * javac and the Eclipse compiler duplicate the lock object on the stack, and the Kotlin compiler reloads it from the
 * variable that is used for the exit. Other patterns are not rewritten, because it is not certain that they exit the
 * monitor that they entered. Stateless.
 */
final class SynchronizedBlockWeaver {
    private SynchronizedBlockWeaver() {}

    /** Weaves the block that starts at the given instruction. Returns false if its pattern is not recognized. */
    static boolean weave(MethodNode method, AbstractInsnNode enter) {
        AbstractInsnNode last = MonitorVariable.previous(enter);
        if (last == null) {
            return false;
        }
        AbstractInsnNode exit = MonitorVariable.next(enter);
        if (last.getOpcode() == Opcodes.DUP && exit != null && exit.getOpcode() == Opcodes.MONITOREXIT) {
            method.instructions.insertBefore(last, enter());
            method.instructions.insertBefore(last, new InsnNode(Opcodes.DUP));
            method.instructions.insert(exit, exit());
            return true;
        }
        AbstractInsnNode first = MonitorVariable.previous(last);
        VarInsnNode store = null;
        if (last.getOpcode() == Opcodes.ASTORE && first != null && first.getOpcode() == Opcodes.DUP) {
            store = (VarInsnNode) last;
        } else if (last.getOpcode() == Opcodes.ALOAD) {
            store = storeBefore((VarInsnNode) last);
            first = store;
        }
        MonitorVariable held = store == null ? null : MonitorVariable.follow(method, store, enter);
        if (held == null || first == null) {
            return false;
        }
        held.widenToObject();
        method.instructions.insertBefore(first, enter());
        for (AbstractInsnNode each : held.exits) {
            method.instructions.insertBefore(each, new InsnNode(Opcodes.DUP));
            method.instructions.insertBefore(each, exit());
        }
        return true;
    }

    /** Returns the instruction that stored the loaded variable, or null if there is none or a jump lies in between. */
    private static @Nullable VarInsnNode storeBefore(VarInsnNode load) {
        AbstractInsnNode each = MonitorVariable.previous(load);
        while (each != null && !(each instanceof JumpInsnNode)) {
            if (each instanceof VarInsnNode use && use.var == load.var) {
                return use.getOpcode() == Opcodes.ASTORE ? use : null;
            }
            each = MonitorVariable.previous(each);
        }
        return null;
    }

    private static MethodInsnNode enter() {
        return SharedMemoryCalls.call("enter", "(Ljava/lang/Object;)Ljava/lang/Object;");
    }

    private static MethodInsnNode exit() {
        return SharedMemoryCalls.call("exit", "(Ljava/lang/Object;)V");
    }
}
