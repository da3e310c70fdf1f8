package org.gridspace.code;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.gridspace.code.ReachableCode.Method;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/** Recognizes the conditional code with which a method fills a cache. Stateless. */
final class Branches {
    private Branches() {}

    /** Returns whether a method can return without having run an instruction. */
    static boolean isConditional(InsnList code, AbstractInsnNode instruction) {
        int index = code.indexOf(instruction);
        for (AbstractInsnNode each = instruction.getPrevious(); each != null; each = each.getPrevious()) {
            if (each instanceof JumpInsnNode jump && code.indexOf(jump.label) > index
                    || each.getOpcode() >= Opcodes.IRETURN && each.getOpcode() <= Opcodes.RETURN
                    || each instanceof TableSwitchInsnNode
                    || each instanceof LookupSwitchInsnNode) {
                return true;
            }
        }
        return false;
    }

    /** Returns the instructions that initialize a field if it is null, in a method that then uses the value. */
    static List<AbstractInsnNode> lazyInitialization(Method method, String field, ReachableCode reachable) {
        InsnList code = method.node().instructions;
        Predicate<AbstractInsnNode> isField = each ->
                each instanceof FieldInsnNode use && reachable.keyOf(use).equals(field);
        for (AbstractInsnNode each : code) {
            if (each instanceof JumpInsnNode jump
                    && testedForNull(jump) instanceof FieldInsnNode read
                    && isField.test(read)) {
                List<AbstractInsnNode> branch = branchIfNull(jump, code);
                boolean stores = branch.stream()
                        .anyMatch(step -> isField.test(step) && !isRead(step) || callsUser(step, field, reachable));
                String descriptor = method.node().desc;
                boolean isUsed = descriptor.endsWith(")" + read.desc)
                        || isReadAfter(jump, isField)
                        || comparesKey(jump, code) && !descriptor.endsWith("V");
                if (stores && isUsed) {
                    return branch;
                }
            }
        }
        return List.of();
    }

    private static @Nullable AbstractInsnNode testedForNull(JumpInsnNode jump) {
        if (jump.getOpcode() != Opcodes.IFNULL && jump.getOpcode() != Opcodes.IFNONNULL) {
            return null;
        }
        AbstractInsnNode source = previous(jump);
        while (source != null
                && (source.getOpcode() == Opcodes.ALOAD
                        || source.getOpcode() == Opcodes.ASTORE
                        || source.getOpcode() == Opcodes.DUP)) {
            source = previous(source);
        }
        return source;
    }

    private static List<AbstractInsnNode> branchIfNull(JumpInsnNode jump, InsnList code) {
        if (jump.getOpcode() == Opcodes.IFNONNULL) {
            return between(jump, jump.label, code);
        }
        AbstractInsnNode last = previous(jump.label); // ends the branch for other values
        if (last instanceof JumpInsnNode skip && (skip.getOpcode() == Opcodes.GOTO || comparesKey(jump, code))) {
            return between(skip, skip.label, code);
        }
        return last != null && last.getOpcode() == Opcodes.ARETURN ? between(last, code.getLast(), code) : List.of();
    }

    /** Recognizes a condition such as {@code cached == null || !cached.key.equals(key)}. */
    private static boolean comparesKey(JumpInsnNode jump, InsnList code) {
        return jump.getOpcode() == Opcodes.IFNULL
                && between(jump, jump.label, code).stream()
                        .anyMatch(step -> step instanceof MethodInsnNode call && call.name.equals("equals"));
    }

    private static List<AbstractInsnNode> between(AbstractInsnNode from, AbstractInsnNode to, InsnList code) {
        List<AbstractInsnNode> range = new ArrayList<>();
        for (int i = code.indexOf(from) + 1; i < code.indexOf(to); i++) {
            range.add(code.get(i));
        }
        return range;
    }

    private static boolean callsUser(AbstractInsnNode instruction, String field, ReachableCode reachable) {
        return instruction instanceof MethodInsnNode call
                && reachable.usersOf(field).stream()
                        .anyMatch(user -> user.signature().equals(call.name + call.desc));
    }

    private static boolean isReadAfter(AbstractInsnNode start, Predicate<AbstractInsnNode> isField) {
        for (AbstractInsnNode each = start; each != null; each = each.getNext()) {
            if (isRead(each) && isField.test(each)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isRead(AbstractInsnNode instruction) {
        return instruction.getOpcode() == Opcodes.GETSTATIC || instruction.getOpcode() == Opcodes.GETFIELD;
    }

    /** Returns the instruction before another one, without labels and line numbers, or null if there is none. */
    static @Nullable AbstractInsnNode previous(AbstractInsnNode instruction) {
        AbstractInsnNode before = instruction.getPrevious();
        while (before != null && before.getOpcode() < 0) {
            before = before.getPrevious();
        }
        return before;
    }
}
