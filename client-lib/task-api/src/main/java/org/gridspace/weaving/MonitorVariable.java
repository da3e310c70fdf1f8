package org.gridspace.weaving;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Tracks the local variable in which a compiler stores the lock object of a {@code synchronized} block, from the
 * instruction that stores the object to every instruction that reads it. Confined to the weaving of one method.
 */
final class MonitorVariable {
    private final MethodNode method;
    private final InsnList code;
    private final AbstractInsnNode enter;
    private final int variable;
    private final Deque<Integer> pending = new ArrayDeque<>();
    private final BitSet seen = new BitSet();

    /** The instructions that exit the monitor. */
    final Set<AbstractInsnNode> exits = new LinkedHashSet<>();

    private final List<FrameNode> frames = new ArrayList<>();
    private boolean hasOtherUses;

    private MonitorVariable(MethodNode method, VarInsnNode store, AbstractInsnNode enter) {
        this.method = method;
        this.code = method.instructions;
        this.enter = enter;
        this.variable = store.var;
    }

    /** Analyzes the variable. Returns null if it is used for anything other than entering and exiting the monitor. */
    static @Nullable MonitorVariable follow(MethodNode method, VarInsnNode store, AbstractInsnNode enter) {
        var held = new MonitorVariable(method, store, enter);
        held.enqueue(store.getNext());
        while (!held.pending.isEmpty() && !held.hasOtherUses) {
            held.step(held.pending.remove());
        }
        return held.hasOtherUses ? null : held;
    }

    private void enqueue(@Nullable AbstractInsnNode next) {
        if (next != null && !seen.get(code.indexOf(next))) {
            seen.set(code.indexOf(next));
            pending.add(code.indexOf(next));
        }
    }

    private void step(int position) {
        AbstractInsnNode each = code.get(position);
        if (each instanceof FrameNode frame) {
            if (!mentions(frame)) {
                return;
            }
            frames.add(frame);
        }
        for (TryCatchBlockNode block : method.tryCatchBlocks) {
            if (each.getOpcode() >= 0 && code.indexOf(block.start) < position && position < code.indexOf(block.end)) {
                enqueue(block.handler);
            }
        }
        if (each instanceof VarInsnNode use && touches(use)) {
            if (use.getOpcode() != Opcodes.ALOAD) {
                hasOtherUses |= use.getOpcode() == Opcodes.RET;
                return; // the variable holds a different value from here on
            }
            AbstractInsnNode user = next(use);
            if (user != null && user.getOpcode() == Opcodes.MONITOREXIT) {
                exits.add(user);
            } else {
                hasOtherUses |= user != enter;
            }
        }
        hasOtherUses |= each instanceof IincInsnNode increment && increment.var == variable;
        enqueueSuccessors(each);
    }

    private void enqueueSuccessors(AbstractInsnNode each) {
        int opcode = each.getOpcode();
        if (each instanceof JumpInsnNode jump) {
            enqueue(jump.label);
            hasOtherUses |= opcode == Opcodes.JSR;
        } else if (each instanceof TableSwitchInsnNode choice) {
            enqueue(choice.dflt);
            choice.labels.forEach(this::enqueue);
        } else if (each instanceof LookupSwitchInsnNode choice) {
            enqueue(choice.dflt);
            choice.labels.forEach(this::enqueue);
        }
        boolean ends = opcode == Opcodes.GOTO
                || opcode == Opcodes.ATHROW
                || opcode >= Opcodes.TABLESWITCH && opcode <= Opcodes.RETURN;
        if (!ends) {
            enqueue(each.getNext());
        }
    }

    private boolean touches(VarInsnNode use) {
        boolean isWide = use.getOpcode() == Opcodes.LSTORE || use.getOpcode() == Opcodes.DSTORE;
        return use.var == variable || isWide && use.var + 1 == variable;
    }

    /** Returns whether the variable is still defined in the given frame. */
    private boolean mentions(FrameNode frame) {
        int at = position(frame);
        return at >= 0 && frame.local.get(at) != Opcodes.TOP;
    }

    /**
     * Returns the variable's index in a frame's list of locals, in which a long or double takes one entry. Returns -1
     * if it is not in the list.
     */
    private int position(FrameNode frame) {
        int slot = 0;
        for (int i = 0; i < frame.local.size() && slot <= variable; i++) {
            if (slot == variable) {
                return i;
            }
            Object type = frame.local.get(i);
            slot += type == Opcodes.LONG || type == Opcodes.DOUBLE ? 2 : 1;
        }
        return -1;
    }

    /** Changes the variable's type to {@code Object} in the method's stack map frames. */
    void widenToObject() {
        for (FrameNode frame : frames) {
            var local = new ArrayList<>(frame.local);
            local.set(position(frame), ClassHierarchy.OBJECT);
            frame.local = local;
        }
    }

    /** Returns the next instruction, skipping labels and line numbers, or null if there is a jump target in between. */
    static @Nullable AbstractInsnNode next(AbstractInsnNode from) {
        AbstractInsnNode next = from.getNext();
        while (next != null && next.getOpcode() < 0 && !(next instanceof FrameNode)) {
            next = next.getNext();
        }
        return next instanceof FrameNode ? null : next;
    }

    /**
     * Returns the previous instruction, skipping labels and line numbers, or null if there is a jump target in between.
     */
    static @Nullable AbstractInsnNode previous(AbstractInsnNode from) {
        AbstractInsnNode previous = from.getPrevious();
        while (previous != null && previous.getOpcode() < 0 && !(previous instanceof FrameNode)) {
            previous = previous.getPrevious();
        }
        return previous instanceof FrameNode ? null : previous;
    }
}
