package org.gridspace.code;

import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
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

    /** Returns whether a method waits on an object of the given class, if it has one. */
    static boolean waitsOn(Class<?> type, MethodNode method) {
        String name = type.getName().replace('.', '/');
        for (AbstractInsnNode each : method.instructions) {
            if (each instanceof MethodInsnNode call && call.owner.startsWith(CONCURRENT)) {
                boolean waits;
                if (BlockingQueue.class.isAssignableFrom(type)) {
                    waits = (call.owner.endsWith("Queue") || call.owner.endsWith("Deque"))
                            && (QUEUE_WAITS.contains(call.name) || call.desc.contains("TimeUnit"));
                } else if (type == Semaphore.class) {
                    waits = call.owner.equals(name) && call.name.startsWith("acquire");
                } else {
                    waits = call.owner.equals(name) && call.name.equals("get") && isPolled(call, method.instructions);
                }
                if (waits) {
                    return true;
                }
            }
        }
        return false;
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
