package org.gridspace.weaving;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Maps JDK methods to the {@code SharedMemory} methods that replace them when a program's bytecode is rewritten
 * (woven). Stateless.
 */
final class SharedMemoryCalls {
    static final String OWNER = "org/gridspace/task/heap/SharedMemory";
    private static final Map<String, String> MONITOR_METHODS = Map.of(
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

    private static final Map<String, String> STATIC_METHODS =
            Map.of("java/lang/Thread.holdsLock", "holds", "java/lang/System.identityHashCode", "identityHash");

    private SharedMemoryCalls() {}

    static MethodInsnNode call(String name, String descriptor) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, OWNER, name, descriptor, false);
    }

    /**
     * Returns whether a method is {@code wait}, {@code notify} or {@code notifyAll}. These methods of {@link Object}
     * are final, so the name and descriptor identify them.
     */
    static boolean isMonitorMethod(String name, String descriptor) {
        return MONITOR_METHODS.containsKey(name + descriptor);
    }

    /**
     * Returns whether a method is a static JDK method that accepts any object but must behave differently for shared
     * objects.
     */
    static boolean isReplacedStaticMethod(String owner, String name) {
        return STATIC_METHODS.containsKey(owner + "." + name);
    }

    /** Returns the replacement for a call whose object may be shared, or null if the call needs no replacement. */
    static @Nullable MethodInsnNode replacementFor(MethodInsnNode call) {
        String replacement = STATIC_METHODS.get(call.owner + "." + call.name);
        if (replacement != null) {
            return call(replacement, call.desc);
        }
        String name = call.getOpcode() == Opcodes.INVOKESTATIC ? null : MONITOR_METHODS.get(call.name + call.desc);
        return name == null ? null : call(name, "(Ljava/lang/Object;" + call.desc.substring(1));
    }
}
