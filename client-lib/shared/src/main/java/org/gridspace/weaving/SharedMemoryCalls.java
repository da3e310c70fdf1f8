package org.gridspace.weaving;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodInsnNode;

/** What woven code calls, and in place of what. No state. */
final class SharedMemoryCalls {
    static final String OWNER = "org/gridspace/task/heap/SharedMemory";
    private static final Map<String, String> OF_OBJECTS = Map.of(
            "wait()V",
            "await",
            "wait(J)V",
            "await",
            "wait(JI)V",
            "await",
            "notify()V",
            "signal",
            "notifyAll()V",
            "signalAll");

    private static final Map<String, String> OF_ANY =
            Map.of("java/lang/Thread.holdsLock", "holds", "java/lang/System.identityHashCode", "identityHash");

    private SharedMemoryCalls() {}

    static MethodInsnNode call(String name, String descriptor) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, OWNER, name, descriptor, false);
    }

    /** Whether a method is one of {@link Object}'s for monitors: no class can have another of that name and type. */
    static boolean isMonitors(String name, String descriptor) {
        return OF_OBJECTS.containsKey(name + descriptor);
    }

    /** Whether a method is a static one that tells something of any object, and something else of a shared one. */
    static boolean isOfAny(String owner, String name) {
        return OF_ANY.containsKey(owner + "." + name);
    }

    /** What a call becomes whose object may be a shared one; null if it stays. */
    static @Nullable MethodInsnNode inPlaceOf(MethodInsnNode call) {
        String ofAny = OF_ANY.get(call.owner + "." + call.name);
        if (ofAny != null) {
            return call(ofAny, call.desc);
        }
        String name = call.getOpcode() == Opcodes.INVOKESTATIC ? null : OF_OBJECTS.get(call.name + call.desc);
        return name == null ? null : call(name, "(Ljava/lang/Object;" + call.desc.substring(1));
    }
}
