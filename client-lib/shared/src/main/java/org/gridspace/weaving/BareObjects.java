package org.gridspace.weaving;

import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** What programs lock that isn't a shared object by its class: {@code new Object()} becomes one, and so does the {@code new Object[0]} that Lombok locks. No state. */
final class BareObjects {
    private static final String BARE = "org/gridspace/task/heap/BareObject";

    private BareObjects() {}

    /** Lets the method make shared objects where it makes bare ones; answers whether it does. */
    static boolean weave(MethodNode method) {
        boolean isChanged = false;
        for (AbstractInsnNode each : method.instructions.toArray()) {
            if (each instanceof TypeInsnNode made
                    && made.getOpcode() == Opcodes.NEW
                    && made.desc.equals(Ancestry.OBJECT)) {
                AbstractInsnNode copied = HeldVariable.next(made);
                AbstractInsnNode called = copied == null ? null : HeldVariable.next(copied);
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

    /** An array without elements in a field that is declared as an {@code Object} can't be there for anything else. */
    private static boolean weaveLock(MethodNode method, FieldInsnNode field) {
        AbstractInsnNode made = HeldVariable.previous(field);
        AbstractInsnNode size = made == null ? null : HeldVariable.previous(made);
        boolean isLock = field.getOpcode() == Opcodes.PUTFIELD
                && field.desc.equals("L" + Ancestry.OBJECT + ";")
                && made instanceof TypeInsnNode array
                && array.getOpcode() == Opcodes.ANEWARRAY
                && array.desc.equals(Ancestry.OBJECT)
                && size != null
                && size.getOpcode() == Opcodes.ICONST_0;
        if (isLock) {
            method.instructions.set(size, new TypeInsnNode(Opcodes.NEW, BARE));
            method.instructions.insertBefore(made, new InsnNode(Opcodes.DUP));
            method.instructions.set(made, new MethodInsnNode(Opcodes.INVOKESPECIAL, BARE, "<init>", "()V", false));
            method.maxStack++; // what follows the code goes by it
        }
        return isLock;
    }
}
