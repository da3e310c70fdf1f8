package org.gridspace.weaving;

import java.util.Set;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Replaces calls to {@link Thread#getId} so that thread IDs are unique across processes. Programs store these IDs in
 * shared objects to record which thread owns an object. Stateless.
 */
final class ThreadIdWeaver {
    private static final Set<String> NAMES = Set.of("getId", "threadId");

    private ThreadIdWeaver() {}

    /** Replaces the calls in a method and returns whether the method was changed. */
    static boolean weave(MethodNode method, ClassNode classNode) {
        boolean isChanged = false;
        for (AbstractInsnNode each : method.instructions.toArray()) {
            if (each instanceof MethodInsnNode call
                    && call.owner.equals("java/lang/Thread")
                    && NAMES.contains(call.name)
                    && !usesThreadMxBean(classNode)) {
                method.instructions.set(call, SharedMemoryCalls.call("threadId", "(Ljava/lang/Thread;)J"));
                isChanged = true;
            }
        }
        return isChanged;
    }

    /** Returns whether a class uses {@code ThreadMXBean}, which requires the JVM's own thread IDs. */
    private static boolean usesThreadMxBean(ClassNode classNode) {
        for (MethodNode method : classNode.methods) {
            for (AbstractInsnNode each : method.instructions) {
                if (each instanceof MethodInsnNode call && call.owner.endsWith("/management/ThreadMXBean")) {
                    return true;
                }
            }
        }
        return false;
    }
}
