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
 * Finds loops that only look at shared objects, as {@code while (!cell.ready);}: nothing but what others write ends them. {@code SharedMemory.spins} is called before they look again, and in place
 * of {@link Thread#onSpinWait}. Confined to one method's weaving.
 */
final class SpinLoops {
    private static final Set<String> LOOKING = Set.of(
            "java/lang/Thread.yield",
            "java/lang/Thread.currentThread",
            "java/lang/Thread.isInterrupted",
            "java/lang/Boolean.booleanValue",
            "java/lang/Integer.intValue",
            "java/lang/Long.longValue",
            "java/lang/Object.equals",
            "java/lang/String.equals");

    private final MethodNode method;
    private final Ancestry ancestry;
    private final AbstractInsnNode[] code;

    private SpinLoops(MethodNode method, Ancestry ancestry) {
        this.method = method;
        this.ancestry = ancestry;
        this.code = method.instructions.toArray();
    }

    /** Whether there were any. */
    static boolean weave(MethodNode method, Ancestry ancestry) {
        return new SpinLoops(method, ancestry).weave();
    }

    static boolean isSpinWait(String owner, String name) {
        return owner.equals("java/lang/Thread") && name.equals("onSpinWait");
    }

    private boolean weave() {
        List<JumpInsnNode> found = new ArrayList<>();
        for (int i = 0; i < code.length; i++) {
            if (code[i] instanceof JumpInsnNode jump) {
                int begin = method.instructions.indexOf(jump.label);
                if (begin < i && onlyLooks(begin, i)) {
                    found.add(jump);
                }
            }
        }
        found.forEach(this::tell);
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

    /** A jump that depends on something may end the loop: the call comes after it, at the end of the method, and goes on from there. */
    private void tell(JumpInsnNode back) {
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

    /** Whether all that is done from there on to the jump back is to look, at a shared object among others. */
    private boolean onlyLooks(int begin, int end) {
        BitSet inside = inside(begin, end);
        var loaded = new BitSet();
        boolean isAtShared = false;
        for (int i = inside.nextSetBit(begin); i >= 0; i = inside.nextSetBit(i + 1)) {
            AbstractInsnNode each = code[i];
            if (!looks(each) || each instanceof VarInsnNode use && isCarried(use, loaded)) {
                return false;
            }
            isAtShared |= each instanceof FieldInsnNode field
                    && ancestry.declaring(field.owner, field.name, field.desc) != null;
        }
        return isAtShared;
    }

    /** What the jump back can follow on; the rest leaves the loop. */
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
                isInside |=
                        target > i ? inside.get(target) : target >= begin; // an inner loop, whose end isn't known yet
            }
            inside.set(i, isInside);
        }
        return inside;
    }

    /** Whether one round of a loop may leave something to the next in that variable. */
    private static boolean isCarried(VarInsnNode use, BitSet loaded) {
        if (use.getOpcode() < Opcodes.ISTORE) {
            loaded.set(use.var);
            return false;
        }
        return loaded.get(use.var);
    }

    private static boolean looks(AbstractInsnNode each) {
        int opcode = each.getOpcode();
        if (each instanceof MethodInsnNode call) {
            return isSpinWait(call.owner, call.name) || LOOKING.contains(call.owner + "." + call.name);
        }
        return opcode <= Opcodes.ASTORE // labels, constants, variables, and elements that are read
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
