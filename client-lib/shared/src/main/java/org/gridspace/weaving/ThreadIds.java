package org.gridspace.weaving;

import java.util.Set;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Lets {@link Thread#getId} tell threads of all processes apart: programs note in shared objects which thread has them. No state. */
final class ThreadIds {
    private static final Set<String> NAMES = Set.of("getId", "threadId");

    private ThreadIds() {}

    /** Answers whether the method asks for one. */
    static boolean weave(MethodNode method, ClassNode its) {
        boolean isChanged = false;
        for (AbstractInsnNode each : method.instructions.toArray()) {
            if (each instanceof MethodInsnNode call
                    && call.owner.equals("java/lang/Thread")
                    && NAMES.contains(call.name)
                    && !measures(its)) {
                method.instructions.set(call, SharedMemoryCalls.call("threadId", "(Ljava/lang/Thread;)J"));
                isChanged = true;
            }
        }
        return isChanged;
    }

    /** Whether a class asks the JVM about threads, which knows them by its own numbers. */
    private static boolean measures(ClassNode its) {
        for (MethodNode method : its.methods) {
            for (AbstractInsnNode each : method.instructions) {
                if (each instanceof MethodInsnNode call && call.owner.endsWith("/management/ThreadMXBean")) {
                    return true;
                }
            }
        }
        return false;
    }
}
