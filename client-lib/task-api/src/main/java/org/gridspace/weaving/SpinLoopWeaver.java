package org.gridspace.weaving;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Finds loops that only poll shared objects, such as {@code while (!cell.ready);}, and inserts a call to
 * {@code SharedMemory.spins} before each repetition. Only a write by another thread or process can end such a loop.
 * Calls to {@link Thread#onSpinWait} are replaced with the same call. Confined to the weaving of one method.
 */
final class SpinLoopWeaver {
    private static final Set<String> READ_ONLY_METHODS = Set.of(
            "java/lang/Thread.yield",
            "java/lang/Thread.currentThread",
            "java/lang/Thread.isInterrupted",
            "java/lang/Boolean.booleanValue",
            "java/lang/Integer.intValue",
            "java/lang/Long.longValue",
            "java/lang/Object.equals",
            "java/lang/String.equals");

    private final MethodNode method;
    private final ClassHierarchy hierarchy;
    private final AbstractInsnNode[] code;

    private SpinLoopWeaver(MethodNode method, ClassHierarchy hierarchy) {
        this.method = method;
        this.hierarchy = hierarchy;
        this.code = method.instructions.toArray();
    }

    /** Weaves the spin loops of a method and returns whether the method was changed. */
    static boolean weave(MethodNode method, ClassHierarchy hierarchy) {
        return new SpinLoopWeaver(method, hierarchy).weave();
    }

    static boolean isSpinWait(String owner, String name) {
        return owner.equals("java/lang/Thread") && name.equals("onSpinWait");
    }

    private boolean weave() {
        List<JumpInsnNode> found = new ArrayList<>();
        for (int i = 0; i < code.length; i++) {
            if (code[i] instanceof JumpInsnNode jump) {
                int begin = method.instructions.indexOf(jump.label);
                if (begin < i && isPollingLoop(begin, i)) {
                    found.add(jump);
                }
            }
        }
        found.forEach(this::insertSpinCall);
        boolean isChanged = !found.isEmpty();
        for (AbstractInsnNode each : code) {
            if (each instanceof MethodInsnNode call && isSpinWait(call.owner, call.name)) {
                method.instructions.set(call, spins());
                isChanged = true;
            }
        }
        return isChanged;
    }

    private static MethodInsnNode spins() {
        return SharedMemoryCalls.call("spins", "()V");
    }

    /**
     * Inserts the call at a backward jump. A conditional jump may exit the loop, so it is redirected to a block at the
     * end of the method that makes the call and then jumps back.
     */
    private void insertSpinCall(JumpInsnNode back) {
        InsnList instructions = method.instructions;
        if (back.getOpcode() == Opcodes.GOTO) {
            instructions.insertBefore(back, spins());
            return;
        }
        LabelNode begin = back.label;
        FrameNode frame = frame(begin);
        back.label = new LabelNode();
        instructions.add(back.label);
        if (frame != null) {
            instructions.add(new FrameNode(
                    frame.type, frame.local.size(), frame.local.toArray(), frame.stack.size(), frame.stack.toArray()));
        }
        instructions.add(spins());
        instructions.add(new JumpInsnNode(Opcodes.GOTO, begin));
    }

    private static @Nullable FrameNode frame(LabelNode label) {
        AbstractInsnNode each = label.getNext();
        while (each != null && each.getOpcode() < 0) {
            if (each instanceof FrameNode frame) {
                return frame;
            }
            each = each.getNext();
        }
        return null;
    }

    /**
     * Returns whether the loop between the given instructions has no side effects and reads at least one shared field.
     */
    private boolean isPollingLoop(int begin, int end) {
        BitSet inside = inside(begin, end);
        var loaded = new BitSet();
        boolean readsSharedField = false;
        for (int i = inside.nextSetBit(begin); i >= 0; i = inside.nextSetBit(i + 1)) {
            AbstractInsnNode each = code[i];
            if (!isReadOnly(each) || each instanceof VarInsnNode use && isCarried(use, loaded)) {
                return false;
            }
            readsSharedField |= each instanceof FieldInsnNode field
                    && hierarchy.declaring(field.owner, field.name, field.desc) != null;
        }
        return readsSharedField;
    }

    /** Returns the instructions from which the backward jump is reachable. All others exit the loop. */
    private BitSet inside(int begin, int end) {
        var inside = new BitSet();
        inside.set(end);
        for (int i = end - 1; i >= begin; i--) {
            AbstractInsnNode each = code[i];
            boolean falls = each.getOpcode() != Opcodes.GOTO
                    && each.getOpcode() != Opcodes.ATHROW
                    && (each.getOpcode() < Opcodes.IRETURN || each.getOpcode() > Opcodes.RETURN);
            boolean isInside = falls && inside.get(i + 1)
                    || each instanceof TableSwitchInsnNode
                    || each instanceof LookupSwitchInsnNode;
            if (each instanceof JumpInsnNode jump) {
                int target = method.instructions.indexOf(jump.label);
                isInside |= target > i ? inside.get(target) : target >= begin; // an inner loop: assume reachable
            }
            inside.set(i, isInside);
        }
        return inside;
    }

    /** Returns whether the variable may carry a value from one iteration to the next. */
    private static boolean isCarried(VarInsnNode use, BitSet loaded) {
        if (use.getOpcode() < Opcodes.ISTORE) {
            loaded.set(use.var);
            return false;
        }
        return loaded.get(use.var);
    }

    private static boolean isReadOnly(AbstractInsnNode each) {
        int opcode = each.getOpcode();
        if (each instanceof MethodInsnNode call) {
            return isSpinWait(call.owner, call.name) || READ_ONLY_METHODS.contains(call.owner + "." + call.name);
        }
        return opcode <= Opcodes.ASTORE // labels, constants, local variables and array loads
                || opcode >= Opcodes.POP && opcode <= Opcodes.LXOR
                || opcode >= Opcodes.I2L && opcode <= Opcodes.GOTO
                || opcode == Opcodes.GETSTATIC
                || opcode == Opcodes.GETFIELD
                || opcode == Opcodes.ARRAYLENGTH
                || opcode == Opcodes.CHECKCAST
                || opcode == Opcodes.INSTANCEOF
                || opcode == Opcodes.IFNULL
                || opcode == Opcodes.IFNONNULL;
    }
}
