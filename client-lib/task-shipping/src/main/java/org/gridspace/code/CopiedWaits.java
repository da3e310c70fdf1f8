package org.gridspace.code;

import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.gridspace.code.ClassReferences.Member;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Recognizes code that waits on a JDK synchronizer. No other process could end such a wait on a task's copy. Stateless. */
final class CopiedWaits {
    private static final String CONCURRENT = "java/util/concurrent/";
    private static final Set<String> QUEUE_WAITS =
            Set.of("take", "put", "takeFirst", "takeLast", "putFirst", "putLast", "transfer");
    private static final Set<String> PAUSES = Set.of("sleep", "yield", "onSpinWait", "parkNanos");

    private CopiedWaits() {}

    /** Returns whether a method polls an atomic value of the given class. */
    static boolean polls(Class<?> type, MethodNode method) {
        String owner = Type.getInternalName(type);
        return owner.startsWith(CONCURRENT + "atomic/")
                && Stream.of(method.instructions.toArray())
                        .anyMatch(each -> each instanceof MethodInsnNode call
                                && call.name.equals("get")
                                && call.owner.equals(owner)
                                && isPolled(call, method.instructions));
    }

    /** Returns whether the target of a call or method reference is a blocking method of the given class. */
    static boolean blocks(Class<?> type, Member target) {
        String owner = target.owner();
        if (type == Semaphore.class) {
            return owner.equals(CONCURRENT + "Semaphore") && target.name().startsWith("acquire");
        }
        return BlockingQueue.class.isAssignableFrom(type)
                && owner.startsWith(CONCURRENT)
                && (owner.endsWith("Queue") || owner.endsWith("Deque"))
                && (QUEUE_WAITS.contains(target.name()) || target.descriptor().contains("TimeUnit"));
    }

    /** Returns whether the value that an instruction reads decides at once whether the innermost loop ends. */
    static boolean isLoopCondition(AbstractInsnNode read, InsnList code) {
        int start = -1;
        int end = Integer.MAX_VALUE;
        for (AbstractInsnNode each = read; each != null; each = each.getNext()) {
            int target = each instanceof JumpInsnNode back ? code.indexOf(back.label) : -1;
            if (target >= 0 && target >= start && target < code.indexOf(read)) {
                start = target;
                end = code.indexOf(each);
            }
        }
        return read.getNext() instanceof JumpInsnNode exit
                && exit.getOpcode() != Opcodes.GOTO
                && code.indexOf(exit.label) > end;
    }

    /** A loop polls a flag that it reads, and any atomic value that it reads between pauses. */
    private static boolean isPolled(MethodInsnNode read, InsnList code) {
        for (AbstractInsnNode each = read; each != null; each = each.getNext()) {
            if (each instanceof JumpInsnNode back
                    && code.indexOf(back.label) < code.indexOf(read)
                    && (read.desc.equals("()Z") || pauses(back))) {
                return true;
            }
        }
        return false;
    }

    private static boolean pauses(JumpInsnNode loop) {
        for (AbstractInsnNode each = loop.label; each != loop; each = each.getNext()) {
            if (each instanceof MethodInsnNode call && call.owner.startsWith("java/") && PAUSES.contains(call.name)) {
                return true;
            }
        }
        return false;
    }
}
