package org.gridspace.weaving;

import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Replaces plain lock objects with shared ones. Both {@code new Object()} and the {@code new Object[0]} that Lombok
 * uses as a lock become a {@code BareObject}. Stateless.
 */
final class LockObjectWeaver {
    private static final String BARE = "org/gridspace/task/heap/BareObject";

    private LockObjectWeaver() {}

    /** Replaces the creation of plain lock objects in a method, and returns whether the method was changed. */
    static boolean weave(MethodNode method) {
        boolean isChanged = false;
        for (AbstractInsnNode each : method.instructions.toArray()) {
            if (each instanceof TypeInsnNode made
                    && made.getOpcode() == Opcodes.NEW
                    && made.desc.equals(ClassHierarchy.OBJECT)) {
                AbstractInsnNode copied = MonitorVariable.next(made);
                AbstractInsnNode called = copied == null ? null : MonitorVariable.next(copied);
                if (called instanceof MethodInsnNode constructor && constructor.name.equals("<init>")) {
                    made.desc = BARE;
                    constructor.owner = BARE;
                    isChanged = true;
                }
            }
            isChanged |= each instanceof FieldInsnNode field && weaveLock(method, field);
        }
        return isChanged;
    }

    /**
     * Replaces an empty array that is assigned to a field of type {@code Object}, since it can only be meant as a lock.
     */
    private static boolean weaveLock(MethodNode method, FieldInsnNode field) {
        AbstractInsnNode made = MonitorVariable.previous(field);
        AbstractInsnNode size = made == null ? null : MonitorVariable.previous(made);
        boolean isLock = field.getOpcode() == Opcodes.PUTFIELD
                && field.desc.equals("L" + ClassHierarchy.OBJECT + ";")
                && made instanceof TypeInsnNode array
                && array.getOpcode() == Opcodes.ANEWARRAY
                && array.desc.equals(ClassHierarchy.OBJECT)
                && size != null
                && size.getOpcode() == Opcodes.ICONST_0;
        if (isLock) {
            method.instructions.set(size, new TypeInsnNode(Opcodes.NEW, BARE));
            method.instructions.insertBefore(made, new InsnNode(Opcodes.DUP));
            method.instructions.set(made, new MethodInsnNode(Opcodes.INVOKESPECIAL, BARE, "<init>", "()V", false));
            method.maxStack++; // the later data flow analysis relies on this value
        }
        return isLock;
    }
}
